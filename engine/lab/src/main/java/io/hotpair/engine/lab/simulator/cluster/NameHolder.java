package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.session.SessionName;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/** A named session that sends no operations. It is open or refused once it is created. */
public final class NameHolder implements SessionListener {
  private static final int POLL_LIMIT = 64;

  private final SimRun sim;
  private final ClientWire wire;
  private final ClientSession session;

  NameHolder(SimRun sim, ClientProcess process, int index) {
    this.sim = sim;
    wire = process.connectAnother(this::onReply);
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

  /** Opens a name, and closes its session. Returns false if the table has refused the name. */
  public static boolean visit(SimRun sim, ClientProcess process, int index) {
    NameHolder holder = new NameHolder(sim, process, index);
    boolean isOpen = holder.isOpen();
    holder.leave();
    return isOpen;
  }

  boolean isOpen() {
    return session.isOpen();
  }

  private void onReply(Reply reply) {
    session.onReply(reply);
  }

  private void pollUntil(BooleanSupplier condition) {
    sim.require(() -> {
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

  private void leave() {
    session.close();
    wire.close();
  }

  @Override
  public void onNameRefused(String reason) {
    FullNameTable.require(reason.contains("the cluster already has"), "refuses a name: " + reason);
  }

  @Override
  public void onSessionLost(String reason) {
    FullNameTable.require(false, "ends a named session: " + reason);
  }

  @Override
  public void onAnswer(
      long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    FullNameTable.require(false, "answers a session that has sent nothing");
  }

  @Override
  public void onNoAnswer(long number, long sequence, int nodeId, String reason) {
    FullNameTable.require(false, "answers a session that has sent nothing");
  }

  @Override
  public void onSkipped(long number, long sequence, int nodeId) {
    FullNameTable.require(false, "answers a session that has sent nothing");
  }
}
