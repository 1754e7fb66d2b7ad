package io.hotpair.engine.kernel.node.ports;

import org.agrona.DirectBuffer;

/**
 * A chunk of a snapshot file that is being sent to a joining replica (P8 a).
 *
 * @param sequence the sequence number of the last record in the snapshot
 * @param epoch the epoch of the last record
 * @param totalLength the file's length in bytes
 * @param offset the chunk's offset in the file
 * @param bytes the chunk, which fills the whole buffer; the receiver must not retain the buffer
 */
public record SnapshotChunk(
    long sequence, long epoch, long totalLength, long offset, DirectBuffer bytes) {}
