package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderDecoder;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderEncoder;
import io.hotpair.engine.kernel.state.sbe.SnapshotEndDecoder;
import io.hotpair.engine.kernel.state.sbe.SnapshotEndEncoder;
import io.hotpair.engine.kernel.state.sbe.SnapshotHeaderDecoder;
import io.hotpair.engine.kernel.state.sbe.SnapshotHeaderEncoder;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import org.agrona.ExpandableArrayBuffer;

/** Encodes and decodes the first and last frames of a snapshot. Not thread-safe. */
final class HeaderCodec {
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
  private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();

  void writeHeader(SnapshotHeader header, FrameWriter writer) throws IOException {
    EpochTable epochs = header.epochs();
    if (epochs.size() > SnapshotHeader.MAX_EPOCHS) {
      throw new SnapshotException(
          "the cluster has had more than "
              + SnapshotHeader.MAX_EPOCHS
              + " epochs, which is the limit for a snapshot. Load the service's state into a new"
              + " cluster");
    }
    SnapshotHeaderEncoder encoder =
        new SnapshotHeaderEncoder()
            .wrapAndApplyHeader(frame, 0, headerEncoder)
            .sequence(header.sequence())
            .epoch(header.epoch())
            .timestampNs(header.timestampNs())
            .digest(header.digest());
    SnapshotHeaderEncoder.EpochsEncoder rows = encoder.epochsCount(epochs.size());
    for (int i = 0; i < epochs.size(); i++) {
      rows.next().firstEpoch(epochs.epochAt(i)).firstSequence(epochs.firstSequenceAt(i));
    }
    encoder.cluster(header.cluster()).service(header.service());
    writer.frame(FrameKind.HEADER, frame, 0, encoder.limit());
  }

  void writeEnd(FrameWriter writer) throws IOException {
    SnapshotEndEncoder encoder =
        new SnapshotEndEncoder()
            .wrapAndApplyHeader(frame, 0, headerEncoder)
            .frames(writer.frames())
            .checksum(writer.headsChecksum());
    writer.frame(FrameKind.END, frame, 0, encoder.limit());
  }

  /** Reads the header. The reader must be positioned on the first frame. */
  SnapshotHeader readHeader(FrameReader reader) {
    requireTemplate(reader, SnapshotHeaderDecoder.TEMPLATE_ID);
    SnapshotHeaderDecoder decoder =
        new SnapshotHeaderDecoder()
            .wrapAndApplyHeader(reader.buffer(), reader.offset(), headerDecoder);
    long sequence = decoder.sequence();
    long epoch = decoder.epoch();
    long timestampNs = decoder.timestampNs();
    long digest = decoder.digest();
    EpochTable epochs = new EpochTable();
    for (SnapshotHeaderDecoder.EpochsDecoder row : decoder.epochs()) {
      epochs.restore(row.firstEpoch(), row.firstSequence());
    }
    epochs.restoreEnd(sequence);
    requireText(reader, decoder.clusterLength());
    String cluster = decoder.cluster();
    requireText(reader, decoder.serviceLength());
    String service = decoder.service();
    return new SnapshotHeader(cluster, service, sequence, epoch, timestampNs, digest, epochs);
  }

  /**
   * Checks the end frame against the preceding frames. The reader must be positioned on the last
   * frame.
   */
  void checkEnd(FrameReader reader) {
    requireTemplate(reader, SnapshotEndDecoder.TEMPLATE_ID);
    SnapshotEndDecoder decoder =
        new SnapshotEndDecoder()
            .wrapAndApplyHeader(reader.buffer(), reader.offset(), headerDecoder);
    if (decoder.frames() != reader.framesBefore()
        || decoder.checksum() != reader.headsChecksumBefore()) {
      throw reader.damaged("frames are missing or out of order");
    }
  }

  /**
   * Checks a string's length, because SBE allocates that many bytes before it checks any bounds.
   */
  private static void requireText(FrameReader reader, int length) {
    if (length < 0 || length > reader.length()) {
      throw reader.damaged("a name in its header is longer than the header");
    }
  }

  private void requireTemplate(FrameReader reader, int template) {
    if (reader.length() < MessageHeaderDecoder.ENCODED_LENGTH) {
      throw reader.damaged("its header is too short");
    }
    headerDecoder.wrap(reader.buffer(), reader.offset());
    if (headerDecoder.schemaId() != MessageHeaderDecoder.SCHEMA_ID
        || headerDecoder.templateId() != template) {
      throw reader.damaged("its first or last frame is not that of a snapshot");
    }
    int version = headerDecoder.version();
    if (version > MessageHeaderDecoder.SCHEMA_VERSION) {
      throw reader.newerFormat(version, MessageHeaderDecoder.SCHEMA_VERSION);
    }
  }
}
