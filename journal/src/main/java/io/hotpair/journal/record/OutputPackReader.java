package io.hotpair.journal.record;

import static io.hotpair.journal.record.OutputPackLayout.HAS_BYTES;
import static io.hotpair.journal.record.OutputPackLayout.HAS_CAUSE;
import static io.hotpair.journal.record.OutputPackLayout.HAS_EPOCH;
import static io.hotpair.journal.record.OutputPackLayout.HAS_GAP;
import static io.hotpair.journal.record.OutputPackLayout.HAS_PREVIOUS_EPOCH;
import static io.hotpair.journal.record.OutputPackLayout.HAS_STREAM;

import org.agrona.DirectBuffer;

/** Reads the outputs that an {@link OutputPackWriter} has packed. */
public final class OutputPackReader extends PackReader {
  private final OutputRecord output = new OutputRecord();

  public OutputPackReader() {
    super(PackLayout.OUTPUTS);
  }

  @Override
  void begin() {
    output.at(0, 0, 0).causedBy(0, 0, 0).after(0, 0, 0).payload(bytes, 0, 0);
  }

  @Override
  void readFields() {
    int flags = nextByte();
    isMalformed |= (flags & ~OutputPackLayout.ALL_FLAGS) != 0;
    output.previous = sequence;
    sequence += (flags & HAS_GAP) != 0 ? varint() : 1;
    output.position = sequence;
    if ((flags & HAS_EPOCH) != 0) {
      output.epoch = varint();
    }
    output.previousEpoch = (flags & HAS_PREVIOUS_EPOCH) != 0 ? varint() : output.epoch;
    if ((flags & HAS_CAUSE) != 0) {
      output.madeBy += varint();
      output.timestampNs += varint();
    }
    output.number++;
    if ((flags & HAS_STREAM) != 0) {
      output.stream = PackLayout.unzigzag(varint());
      output.number = varint();
      output.previous = sequence - varint();
      output.mark = sequence - varint();
    }
    if ((flags & HAS_BYTES) != 0) {
      readPayload(varint());
      output.offset = payloadOffset;
      output.length = payloadLength;
    }
  }

  /** Returns the current output, which must not be changed, and is valid until the reader moves. */
  public OutputRecord output() {
    return output;
  }

  @Override
  public DirectBuffer record() {
    return output.encode();
  }

  @Override
  public int recordLength() {
    return output.recordLength();
  }
}
