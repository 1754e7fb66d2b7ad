package io.hotpair.engine.kernel.state;

import io.hotpair.journal.sbe.LinkMoveDecoder;
import io.hotpair.journal.sbe.LinkMoveEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The content of a LINK_MOVE record, with which an operator moves a link's position (K3).
 *
 * @param formerNumber the number of the link's last output before the move.
 * @param number the output after which the link continues.
 * @param epoch the epoch of that output, or 0 if the source no longer knows it.
 * @param clusterId the source's cluster.
 */
public record LinkMove(long formerNumber, long number, long epoch, long clusterId) {
  /** Decodes a record's payload. The record's client sequence is the {@code number}. */
  public static LinkMove decode(long number, DirectBuffer buffer, int offset) {
    LinkMoveDecoder in =
        new LinkMoveDecoder()
            .wrap(buffer, offset, LinkMoveDecoder.BLOCK_LENGTH, LinkMoveDecoder.SCHEMA_VERSION);
    return new LinkMove(in.formerNumber(), number, in.epoch(), in.clusterId());
  }

  /** Encodes the payload into a new buffer of exactly its length. */
  public DirectBuffer encode() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[LinkMoveEncoder.BLOCK_LENGTH]);
    new LinkMoveEncoder()
        .wrap(buffer, 0)
        .epoch(epoch)
        .clusterId(clusterId)
        .formerNumber(formerNumber);
    return buffer;
  }
}
