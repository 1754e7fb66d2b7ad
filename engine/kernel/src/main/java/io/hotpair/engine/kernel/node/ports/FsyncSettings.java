package io.hotpair.engine.kernel.node.ports;

/**
 * When a node fsyncs records that no answer waits for, and how long it waits for the others.
 *
 * @param intervalNs the delay after which an appended record is fsynced, or 0 for no such trigger.
 * @param records the number of appended records that trigger an fsync, or 0.
 * @param bytes the number of appended bytes that trigger an fsync, or 0.
 * @param timeoutNs the wait for one fsync after which the node stops its heartbeats (D3).
 */
public record FsyncSettings(long intervalNs, long records, long bytes, long timeoutNs) {
  public static final FsyncSettings DEFAULT = new FsyncSettings(100_000_000, 0, 0, 1_000_000_000);

  /** Returns whether records that have waited for this long should be fsynced now. */
  public boolean isDue(long waitedNs, long waitingRecords, long waitingBytes) {
    return (intervalNs > 0 && waitedNs >= intervalNs)
        || (records > 0 && waitingRecords >= records)
        || (bytes > 0 && waitingBytes >= bytes);
  }
}
