package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.session.SessionName;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/**
 * Opens names until their table is full. The cluster must then refuse a new name, still open a
 * known one, and have room for exactly one more after a release (C2).
 */
public final class FullNameTable {
  /** A larger table would make the run slow. */
  private static final int MAX_NAMES = 12;

  private static final int POLL_LIMIT = 64;

  private final SimRun sim;
  private final ClientProcess process;

  private FullNameTable(SimRun sim, ClientProcess process) {
    this.sim = sim;
    this.process = process;
  }

  public static void run(SimRun sim, SimRandom random) {
    long capacity = sim.parameters().sizes().capacities().of(Capacity.SESSION_NAMES);
    if (capacity <= MAX_NAMES) {
      new FullNameTable(sim, random.oneOf(sim.clients())).fill(capacity);
      sim.requireRecovery();
    }
  }

  private void fill(long capacity) {
    int opened = 0;
    while (visit(opened)) {
      require(++opened <= capacity, "opens more than " + capacity + " names");
    }
    require(opened > 0, "has no room for any name");
    Holder first = new Holder(0);
    require(first.session.isOpen(), "refuses a known name");
    first.release();
    require(visit(opened), "has no room after a release");
    require(!visit(0), "has room for two names after one release");
  }

  /** Opens a name, and closes its session. Returns false if the table has refused the name. */
  private boolean visit(int index) {
    Holder holder = new Holder(index);
    boolean isOpen = holder.session.isOpen();
    holder.leave();
    return isOpen;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new Violation("names-are-bounded", "the cluster " + otherwise);
    }
  }

  /** A named session that sends no operations. It is open or refused once it is created. */
  private final class Holder implements SessionListener {
    private final ClientWire wire = process.connectAnother(this::onReply);
    private final ClientSession session;

    Holder(int index) {
      SessionOptions options =
          new SessionOptions(
              SessionName.of(SimService.NEVER_CLOSED + "." + index),
              null,
              true,
              SessionOptions.NO_OBSERVER,
              true,
              sim.parameters().sessionTimeoutNs(),
              ClientProcess.TIMINGS,
              sim.capacities());
      session = new ClientSession(options, wire, sim::nowNs, process::newId, this, id -> null);
      pollUntil(() -> session.isOpen() || session.isOver());
    }

    private void onReply(Reply reply) {
      session.onReply(reply);
    }

    private void pollUntil(BooleanSupplier condition) {
      sim.require(
          () -> {
            wire.poll(POLL_LIMIT);
            session.onTime();
            wire.flush();
            return condition.getAsBoolean();
          });
    }

    void release() {
      session.releaseName();
      pollUntil(session::isOver);
      leave();
    }

    void leave() {
      session.close();
      wire.close();
    }

    @Override
    public void onNameRefused(String reason) {
      require(reason.contains("the cluster already has"), "refuses a name: " + reason);
    }

    @Override
    public void onSessionLost(String reason) {
      require(false, "ends a named session: " + reason);
    }

    @Override
    public void onAnswer(
        long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
      require(false, "answers a session that has sent nothing");
    }

    @Override
    public void onNoAnswer(long number, long sequence, int nodeId, String reason) {
      require(false, "answers a session that has sent nothing");
    }
  }
}
