package io.hotpair.engine.internal.duty;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.engine.kernel.state.SnapshotException;
import org.agrona.concurrent.Agent;

/** The duty cycle that applies committed records to the service. */
public final class ApplyAgent implements Agent {
  private final Node node;
  private final FailureLatch failure;
  private final EventLog log;

  public ApplyAgent(Node node, FailureLatch failure, EventLog log) {
    this.log = log;
    this.node = node;
    this.failure = failure;
  }

  @Override
  public int doWork() {
    failure.check();
    try {
      return node.apply();
    } catch (Throwable e) {
      // Do not suggest skipping the operation if the cause is a lack of memory or a disk fault.
      boolean isOfHost =
          OutOfMemory.mayExplain(e)
              || e instanceof InternalError
              || e instanceof CorruptSnapshotException;
      if (node.replicated().failedAt() > 0 && !isOfHost) {
        reportFailedOperation(node.replicated().failedAt(), e);
      }
      if (node.replicated().isInDoubt()) {
        // Stop for any exception type. An AeronException from the service must not be mistaken for
        // a network warning.
        failure.fail(e);
      }
      throw e;
    }
  }

  /** Returns a number that changes with each operation, even within a duty cycle. Any thread. */
  long position() {
    return Math.max(node.applied(), runningOperation());
  }

  /** Describes for a notice where this agent is. Any thread. */
  String place() {
    long running = runningOperation();
    return running > 0
        ? " in the operation at record " + running
        : ", after it applied record " + node.applied();
  }

  /**
   * Returns the sequence of the record that the service has not finished, or 0. The read is not
   * synchronized, so that applying pays nothing for it. Only reports may use the result.
   */
  private long runningOperation() {
    return node.replicated().failedAt();
  }

  private void reportFailedOperation(long sequence, Throwable e) {
    String sender = node.replicated().failedSender();
    log.event(
        "operationFailed",
        "sequence",
        sequence,
        "why",
        SnapshotException.textOf(e),
        "sender",
        sender,
        "trace",
        StackTraces.of(e));
    log.notices()
        .raise(
            NoticeCode.OPERATION_FAILED,
            "operationFailed",
            "The service threw at record "
                + sequence
                + ", which came from "
                + sender
                + ". The callback was "
                + node.replicated().failedCallback()
                + ". Every node stops at this record, also after a restart. Install a"
                + " fixed build, or stop all nodes and run 'hotpair skip "
                + sequence
                + " --why TEXT' on each node's host, with the node's options.");
  }

  @Override
  public String roleName() {
    return "hotpair-apply";
  }
}
