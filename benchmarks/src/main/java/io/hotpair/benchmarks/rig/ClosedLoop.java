package io.hotpair.benchmarks.rig;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * A closed-loop load. Each session keeps a fixed number of operations in flight, so the system sets
 * the pace. Not thread-safe.
 */
final class ClosedLoop implements AutoCloseable {
  /** The most operations that a session offers between two polls. */
  private static final int BURST = 256;

  private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

  private final class Session {
    private LoadTarget target;
    private long inFlight;

    int turn(int window) {
      int count = 0;
      while (count < BURST && inFlight < window && offerTo(target)) {
        inFlight++;
        count++;
      }
      return count + target.poll();
    }
  }

  private final List<Session> sessions = new ArrayList<>();
  private final OperationSource source;
  private final UnsafeBuffer operation;

  /** The length of the operation that waits in {@link #operation}, or 0. */
  private int length;

  private long offered;

  /** The source must be endless. */
  ClosedLoop(OperationSource source) {
    this.source = source;
    operation = new UnsafeBuffer(new byte[source.longest()]);
  }

  void connect(Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    Session session = new Session();
    session.target =
        connector.apply((number, nodeId, atNs, buffer, offset, answerLength) -> session.inFlight--);
    sessions.add(session);
    poll();
  }

  /** Keeps this many operations in flight in each session, and then waits for the last answer. */
  void run(int window, double seconds) {
    long endNs = System.nanoTime() + (long) (seconds * TimeUnit.SECONDS.toNanos(1));
    do {
      turn(window);
    } while (System.nanoTime() - endNs < 0);
    while (sessions.stream().anyMatch(session -> session.inFlight > 0)) {
      poll();
      if (System.nanoTime() - endNs > ANSWER_TIMEOUT_NS) {
        throw new CommandException(
            "operations stayed unanswered, so the run is invalid. Stop other work on this machine");
      }
    }
  }

  void poll() {
    turn(0);
  }

  private void turn(int window) {
    int work = 0;
    for (int i = 0; i < sessions.size(); i++) {
      work += sessions.get(i).turn(window);
    }
    YieldingIdleStrategy.INSTANCE.idle(work);
  }

  private boolean offerTo(LoadTarget target) {
    if (length == 0) {
      length = source.next(operation, 0);
    }
    if (target.offer(operation, 0, length) < 0) {
      return false;
    }
    length = 0;
    offered++;
    return true;
  }

  /** Returns the number of operations in all runs. */
  long offered() {
    return offered;
  }

  @Override
  public void close() {
    sessions.forEach(session -> session.target.close());
  }
}
