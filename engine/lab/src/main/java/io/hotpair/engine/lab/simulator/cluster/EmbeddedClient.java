package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * A client inside one node process. Each of its operations must get exactly one callback, and that
 * callback must be true (C1). Its named sessions use the same name on every node, so they fence
 * each other.
 *
 * <p>The client holds some claims across view changes, abandons others, and writes to its buffer
 * after a claim has ended. None of this may delay another client or change a record.
 */
final class EmbeddedClient {
  private static final String NAME = "embedded";
  private static final int MAX_BURST = 40;
  private static final int MAX_VIEWS_PER_CLAIM = 4;

  private final SimRun sim;
  private final SimNode node;
  private final SimRandom random;

  /** Keeps every ingress reachable, because a node notices when one is garbage-collected. */
  private final List<Connection> connections = new ArrayList<>();

  /** The connections whose threads have paused between a claim and its commit. */
  private final List<Connection> paused = new ArrayList<>();

  private @Nullable Connection current;
  private @Nullable NamedSession previous;
  private long nextNs;

  EmbeddedClient(SimRun sim, SimNode node, SimRandom random) {
    this.sim = sim;
    this.node = node;
    this.random = random;
  }

  void step() {
    paused.removeIf(Connection::resumeIfDue);
    if (current != null) {
      current.writeWithoutClaim();
    }
    if (sim.nowNs() < nextNs
        || !sim.parameters().has(Fault.IN_PROCESS_CLIENT)
        || !sim.faults().isInjecting()) {
      return;
    }
    nextNs = sim.nowNs() + random.about(4 * sim.parameters().stepNs());
    if (current == null) {
      current = new Connection();
      connections.add(current);
    }
    if (current.hasEnded || random.happens(0.02)) {
      current.close();
      current = null;
    } else if (current.ingress instanceof NamedIngress named
        && (current.isReleasing || random.happens(0.03))) {
      current.isReleasing |= named.releaseName();
    } else {
      for (int left = random.happens(0.02) ? random.below(MAX_BURST) : 1;
          left > 0 && !current.hasClaim;
          left--) {
        current.offer();
      }
      if (current.hasClaim) {
        pause(current);
      }
    }
  }

  /** Holds a claim for one duty cycle, across view changes, or forever. */
  private void pause(Connection connection) {
    if (random.happens(0.1)) {
      sim.reach(Situation.ABANDONED_CLAIM);
      current = null;
      return;
    }
    paused.add(connection);
    if (random.happens(0.3)) {
      connection.viewsToWait = 1 + random.below(MAX_VIEWS_PER_CLAIM);
      current = null;
    }
  }

  boolean isIdle() {
    return paused.isEmpty()
        && connections.stream().allMatch(connection -> connection.pending.isEmpty());
  }

  /** Ends the sessions as a replica does that is closed. */
  void onStop() {
    node.pipeline().inProcess().end();
    paused.forEach(Connection::commit);
    paused.clear();
    if (!isIdle()) {
      throw violation("has stopped without a callback for an operation");
    }
  }

  private Violation violation(String what) {
    return new Violation("one-true-callback", node.name() + " " + what);
  }

  private final class Connection implements InProcessAnswers {
    private final long id = random.between(LinkSession.END_OF_IDS, -1);
    private final LongHashSet pending = new LongHashSet();
    private final InProcessIngress ingress;
    private @Nullable MutableDirectBuffer buffer;
    private int offset;
    private long seenVersion;
    private int viewsToWait;
    private long redeliveredUpTo;
    private boolean isReleasing;
    private boolean hasClaim;
    private boolean hasEnded;

    Connection() {
      SessionName name =
          previous != null && random.happens(0.5) ? previous.resume() : SessionName.of(NAME);
      ingress =
          random.happens(0.5)
              ? node.pipeline().inProcess().openNamed(id, name.withAnswersAfter(0), this, () -> {})
              : node.pipeline().inProcess().open(id, this, () -> {});
    }

    private boolean isMisusing() {
      return sim.parameters().has(Fault.API_MISUSE) && random.happens(0.1);
    }

    void close() {
      boolean isMisusing = isMisusing();
      if (isMisusing) {
        ingress.tryClaim(0); // closing must abort the claim
      }
      ingress.close();
      if (isMisusing) {
        ingress.close();
        ApiMisuse.claim(ingress);
      }
    }

    void offer() {
      if (isMisusing()) {
        ApiMisuse.withoutClaim(ingress);
      }
      int longest = sim.parameters().sizes().load().longestOperation();
      long length =
          random.between(
              SimService.OPERATION_LENGTH, Math.max(longest, SimService.OPERATION_LENGTH));
      if (ingress.tryClaim((int) length) != InProcessIngress.CLAIMED) {
        return;
      }
      buffer = ingress.buffer();
      offset = ingress.offset();
      seenVersion = node.protocol().view().version();
      if (isMisusing()) {
        ApiMisuse.claim(ingress);
      }
      if (random.happens(0.05) || !sim.offerOne()) {
        ingress.abort();
        return;
      }
      hasClaim = true;
      if (random.happens(0.9)) {
        commit();
      }
    }

    /** Commits the claim if the pause is over. A connection that was replaced is then closed. */
    boolean resumeIfDue() {
      long version = node.protocol().view().version();
      if (version != seenVersion) {
        seenVersion = version;
        viewsToWait--;
        sim.reach(Situation.VIEW_CHANGE_DURING_CLAIM);
      }
      if (viewsToWait > 0 && sim.faults().isInjecting()) {
        return false;
      }
      commit();
      if (this != current) {
        close();
      }
      return true;
    }

    /** Overwrites the buffer of a claim that has ended. */
    void writeWithoutClaim() {
      if (buffer != null && !hasClaim) {
        buffer.putLong(offset + SimService.NUMBER_OFFSET, 0);
      }
    }

    void commit() {
      hasClaim = false;
      long number = ingress.nextClientSequence();
      buffer.putBytes(
          offset, SimService.operation(0, number, random.below(SimService.KEYS), random.anyLong()));
      pending.add(number);
      if (ingress.commit() != number) {
        throw violation("has announced a wrong client sequence");
      }
      writeWithoutClaim();
    }

    private void settle(long clientSequence) {
      if (!pending.remove(clientSequence)) {
        throw violation("reports operation " + clientSequence + ", which is not pending");
      }
    }

    @Override
    public void onAnswer(
        long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
      if (clientSequence > redeliveredUpTo) {
        settle(clientSequence);
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        sim.history().onAnswer(node.name(), id, clientSequence, sequence, bytes);
      }
    }

    @Override
    public void onDropped(long clientSequence) {
      settle(clientSequence);
      sim.history().onDropped(node.name(), id, clientSequence);
    }

    @Override
    public void onSkipped(long clientSequence) {
      onDropped(clientSequence);
    }

    @Override
    public void onUnknown(long clientSequence) {
      settle(clientSequence);
    }

    @Override
    public void onNameOpened(NamedSession session) {
      previous = session;
      redeliveredUpTo = session.lastApplied();
    }

    @Override
    public void onNameReleased() {
      hasEnded = true;
    }

    @Override
    public void onSessionLost(String reason) {
      hasEnded = true;
    }
  }
}
