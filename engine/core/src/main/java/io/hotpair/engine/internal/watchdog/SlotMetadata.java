package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The part of a register slot other than the view: the register's id, its storage identity, and the
 * cluster metadata. The constructor encodes this data in advance. A failover changes only the view,
 * so it can reuse the encoded bytes. Immutable.
 */
final class SlotMetadata {
  private static final StorageIdentity NOWHERE =
      new StorageIdentity("", "", "", 0, 0, 0, false, "");

  private final long registerId;
  private final StorageIdentity storage;
  private final ClusterMetadata metadata;
  private final byte[] bytes;

  /**
   * Creates and encodes the content.
   *
   * @param storage the storage identity with which the register was created, or which an operator
   *     confirmed
   * @throws RegisterException if the content does not fit in a slot
   */
  SlotMetadata(long registerId, StorageIdentity storage, ClusterMetadata metadata) {
    this.registerId = registerId;
    this.storage = storage;
    this.metadata = metadata;
    bytes = SlotMetadataCodec.encode(this);
  }

  /** Returns the content for a new register whose storage identity is not known yet. */
  static SlotMetadata ofNew(long registerId, ClusterMetadata metadata) {
    return new SlotMetadata(registerId, NOWHERE, metadata);
  }

  SlotMetadata with(ClusterMetadata next) {
    return new SlotMetadata(registerId, storage, next);
  }

  SlotMetadata at(StorageIdentity next) {
    return new SlotMetadata(registerId, next, metadata);
  }

  long registerId() {
    return registerId;
  }

  StorageIdentity storage() {
    return storage;
  }

  ClusterMetadata metadata() {
    return metadata;
  }

  void putInto(ByteBuffer page) {
    page.put(bytes);
  }

  boolean hasSameContent(SlotMetadata other) {
    return Arrays.equals(bytes, other.bytes);
  }
}
