package io.hotpair.engine.process.standalone;

import io.hotpair.engine.service.ReplicatedService;
import java.util.zip.CRC32C;

/**
 * Finds out whether any operation changes a service's digest or snapshot. Changes by sessions and
 * timers do not count, because they also occur if every operation is rejected. Not thread-safe.
 */
public final class StateWatch {
  /** What to do about operations that have no effect. */
  public static final String REMEDY =
      "Check that the operations name a sender that the service knows (OperationGenerator.sender, or 'hotpair journal export --senders'), and that they begin with those that set the service up.";

  /** The warning about a run without a change. */
  public static final String WARNING =
      "WARNING: THE STATE NEVER CHANGED. No operation changed the service's digest or snapshot, so this run has tested almost nothing. "
          + REMEDY;

  /**
   * Snapshots can be slow. They follow each of this many operations, and then only one in this
   * many.
   */
  private static final int INTERVAL = 61;

  private final ReplicatedService service;
  private boolean isAmongOperations;
  private boolean hasChanged;
  private long operations;
  private long digest;
  private long snapshot;

  public StateWatch(ReplicatedService service) {
    this.service = service;
  }

  /** Runs a call to the service. Every call that may change the state must pass through here. */
  public void run(boolean isOperation, Runnable call) {
    if (!isOperation) {
      finish();
    } else if (!hasChanged && !isAmongOperations) {
      isAmongOperations = true;
      digest = service.digest();
      snapshot = snapshotChecksum();
    }
    call.run();
    if (isOperation) {
      operations++;
      compare(operations < INTERVAL || operations % INTERVAL == 0);
    }
  }

  /** Ends a series of operations, so that {@link #hasChanged} covers the last ones too. */
  public void finish() {
    if (isAmongOperations) {
      isAmongOperations = false;
      compare(true);
    }
  }

  public boolean hasChanged() {
    return hasChanged;
  }

  private void compare(boolean withSnapshot) {
    if (!hasChanged
        && (service.digest() != digest || (withSnapshot && snapshotChecksum() != snapshot))) {
      hasChanged = true;
    }
  }

  private long snapshotChecksum() {
    CRC32C checksum = new CRC32C();
    try {
      service.writeSnapshot((buffer, offset, length) -> {
        byte[] frame = new byte[length];
        buffer.getBytes(offset, frame);
        checksum.update(frame);
      });
    } catch (RuntimeException e) {
      // The state is unknown, and a tool that needs snapshots reports the failure.
      hasChanged = true;
    }
    return checksum.getValue();
  }
}
