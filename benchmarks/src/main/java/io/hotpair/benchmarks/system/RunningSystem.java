package io.hotpair.benchmarks.system;

import io.hotpair.engine.drill.ChildProcess;
import io.hotpair.engine.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/** A system whose processes run. One thread, but for the targets. */
public interface RunningSystem extends AutoCloseable {
  /** Between two looks of {@link #await}. */
  long STEP_MS = 1;

  /** Connects a client and waits until operations can be offered. */
  LoadTarget connect(LoadTarget.AnswerSink sink);

  /** Its processes that run now, without clients. */
  List<ChildProcess> processes();

  /** The node that leads now; -1 if none is known. */
  int leader();

  /** The latest process of a node. */
  ChildProcess node(int nodeId);

  /** Whether all nodes are in their places. */
  boolean isWhole();

  /** Starts a node again that has died. */
  default void restart(int nodeId) {
    throw new UnsupportedOperationException("no node can come back");
  }

  /** Cuts a node's links, but for those to watchdog and clients if only nodes are meant. */
  default void cut(int nodeId, boolean isFromNodesOnly) {
    throw new UnsupportedOperationException("no links to cut");
  }

  /** Makes all links good again. */
  default void heal() {
    throw new UnsupportedOperationException("no links to heal");
  }

  /** Has another node lead than this one while all live. */
  default void move(int nodeId) {
    throw new UnsupportedOperationException("it cannot be told who leads");
  }

  /**
   * The steps of a failover, from one to the next, as far as the system's own logs tell them.
   *
   * @param answerAfter tells when the first answer came from a moment on.
   * @return microseconds by step, in order; empty if nothing is known.
   */
  default Map<String, Double> steps(long killedAtNs, int nodeId, LongUnaryOperator answerAfter) {
    return Map.of();
  }

  /** Operations in the leader's journal; -1 if it cannot be told. */
  default long operationsKept() {
    return -1;
  }

  /** What the duty threads of a node in this process have allocated; empty if there is none. */
  default OptionalLong allocatedBytes() {
    return OptionalLong.empty();
  }

  /** Waits until all nodes are in their places; a process that ends meanwhile says why. */
  default void awaitWhole(long timeoutS) {
    await("all nodes' being in their places", timeoutS, processes(), this::isWhole);
  }

  /** Waits, within bounds, for processes to do something. */
  static void await(
      String what, long timeoutS, List<ChildProcess> processes, BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutS);
    while (!condition.getAsBoolean()) {
      processes.forEach(ChildProcess::requireAlive);
      if (System.nanoTime() - deadlineNs > 0) {
        throw new CommandException(what + " did not happen within " + timeoutS + " s");
      }
      try {
        Thread.sleep(STEP_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CommandException("interrupted while waiting: " + what, e);
      }
    }
  }

  /** Ends its processes in an orderly way. */
  @Override
  void close();
}
