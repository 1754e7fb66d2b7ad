package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.ReplicatedService;
import java.util.zip.CRC32C;

/**
 * Refuses a further service instance that shares state with the serving instance, before a replay
 * can corrupt that state. The evidence is that a new instance is no longer empty. The service
 * itself defines its state, so a shared logger or metric does not count.
 *
 * <p>The check calls only {@code digest}, unless the service has no field for state of its own.
 * Such a service is stateless or faulty, and its snapshot tells which. The serving instance is
 * never refused, because that could stop both nodes. Thread-safe.
 */
public final class SharedStateCheck {
  private volatile ServiceFields fields = ServiceFields.UNKNOWN;

  /** Null if the empty state is unknown. Every instance then passes. */
  private volatile Fingerprint empty;

  /** A refusal is final, because shared state can look empty again for a moment. */
  private volatile boolean isShared;

  private record Fingerprint(long digest, long snapshotChecksum) {}

  void compareFields(ReplicatedService serving, ReplicatedService other) {
    fields = ServiceFields.of(serving, other);
  }

  /** Records the state of the serving instance directly after its {@code onStart}. Never throws. */
  public void recordEmpty(ReplicatedService serving) {
    try {
      empty = fingerprint(serving);
    } catch (Throwable e) {
      // The node reports a faulty callback when it needs that callback.
    }
  }

  /**
   * Checks a further instance directly after its {@code onStart}.
   *
   * @throws SnapshotException if the instance is not empty
   */
  void check(ReplicatedService started) {
    if (isShared || (empty != null && !empty.equals(fingerprint(started)))) {
      isShared = true;
      throw refusal(started, "a new instance is not empty");
    }
  }

  /**
   * Checks an instance for the warm-up, which may run while the shared state is still empty.
   *
   * @throws SnapshotException if the instance is not empty, or all of its state is elsewhere
   */
  public void checkScratch(ReplicatedService started) {
    check(started);
    if (empty != null
        && empty.snapshotChecksum() != 0
        && !fields.hasOwnBuffer()
        && !fields.shared().isEmpty()) {
      throw refusal(started, "an instance writes a snapshot, but has no state of its own");
    }
  }

  private Fingerprint fingerprint(ReplicatedService service) {
    CRC32C checksum = new CRC32C();
    if (!fields.hasOwnState()) {
      service.writeSnapshot((buffer, offset, length) -> {
        for (int i = 0; i < length; i++) {
          checksum.update(buffer.getByte(offset + i));
        }
      });
    }
    return new Fingerprint(service.digest(), checksum.getValue());
  }

  private SnapshotException refusal(ReplicatedService service, String evidence) {
    return new SnapshotException(
        "instances of "
            + service.getClass().getName()
            + " share state: "
            + evidence
            + ". Hotpair does not use this instance, because that would corrupt the live state. Check "
            + (fields.shared().isEmpty()
                ? "static fields and injected objects"
                : "the shared fields " + fields.shared())
            + ", and let the service factory create all state for each instance");
  }
}
