package io.hotpair.journal.record;

import io.hotpair.journal.sbe.OutputDecoder;
import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts between an {@link OutputRecord} and an encoded record. Not thread-safe. */
final class OutputCodec {
  private final RecordFlyweight record = new RecordFlyweight();
  private final OutputDecoder decoder = new OutputDecoder();
  private final RecordWriter writer = new RecordWriter();
  private final OutputEncoder encoder = new OutputEncoder();

  /** Holds the encoded record, or the payload of a record that was decoded from off-heap memory. */
  private final UnsafeBuffer own = new UnsafeBuffer(new byte[0]);

  boolean isValid(DirectBuffer buffer, int at, int length) {
    return length >= OutputRecord.PAYLOAD_OFFSET
        && record.wrap(buffer, at, length).verify() == RecordCheck.OK
        && record.kind() == RecordKind.OUTPUT;
  }

  void decode(DirectBuffer buffer, int at, int length, OutputRecord output) {
    record.wrap(buffer, at, length);
    decoder.wrap(
        buffer, record.payloadOffset(), OutputDecoder.BLOCK_LENGTH, OutputDecoder.SCHEMA_VERSION);
    output
        .at(record.sessionId(), record.clientSequence(), record.sequence())
        .causedBy(record.epoch(), decoder.madeBy(), record.timestampNs())
        .after(decoder.previousEpoch(), decoder.previous(), decoder.mark());
    int start = OutputRecord.PAYLOAD_OFFSET;
    if (buffer.byteArray() != null) {
      output.payload(buffer.byteArray(), buffer.wrapAdjustment() + at + start, length - start);
    } else {
      buffer.getBytes(at, reserve(length), 0, length);
      output.payload(own.byteArray(), start, length - start);
    }
  }

  DirectBuffer encode(OutputRecord output) {
    byte[] target = reserve(output.recordLength());
    System.arraycopy(
        output.bytes, output.offset, target, OutputRecord.PAYLOAD_OFFSET, output.length);
    writer.encode(
        own,
        0,
        RecordKind.OUTPUT,
        output.stream,
        output.number,
        OutputEncoder.BLOCK_LENGTH + output.length);
    encoder
        .wrap(own, RecordLayout.PAYLOAD_OFFSET)
        .madeBy(output.madeBy)
        .previousEpoch(output.previousEpoch)
        .previous(output.previous)
        .mark(output.mark);
    writer.stamp(output.epoch, output.position, output.timestampNs).seal();
    return own;
  }

  private byte[] reserve(int length) {
    if (length > own.capacity()) {
      own.wrap(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
    }
    return own.byteArray();
  }
}
