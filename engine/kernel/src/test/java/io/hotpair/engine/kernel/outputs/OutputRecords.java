package io.hotpair.engine.kernel.outputs;

import io.hotpair.journal.Journal;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/** Creates the output records of one stream, with the epochs that a test specifies. */
public final class OutputRecords {
  static final long STREAM = -1;

  private OutputRecords() {}

  /** Creates output number n, which contains n and has log position n. */
  static UnsafeBuffer record(long number, long epoch, long previousEpoch) {
    return record(number, epoch, previousEpoch, Long.BYTES);
  }

  static UnsafeBuffer record(long number, long epoch, long previousEpoch, int length) {
    UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[RecordLayout.recordLength(OutputEncoder.BLOCK_LENGTH + length)]);
    RecordWriter writer = new RecordWriter();
    writer.encode(
        buffer, 0, RecordKind.OUTPUT, STREAM, number, OutputEncoder.BLOCK_LENGTH + length);
    new OutputEncoder()
        .wrap(buffer, RecordLayout.PAYLOAD_OFFSET)
        .madeBy(10 * number)
        .previousEpoch(previousEpoch)
        .previous(number - 1)
        .mark(0);
    buffer.putLong(RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH, number);
    writer.stamp(epoch, number, number).seal();
    return buffer;
  }

  /** Opens or creates an output log whose segments have 40 entries. */
  public static Journal openLog(Path directory) {
    return ChronicleJournal.open(
        new ChronicleJournal.Context()
            .directory(directory)
            .clusterName("test")
            .nodeId(0)
            .blockBytes(1 << 20)
            .segmentMaxRecords(40)
            .minFreeBytes(0));
  }

  /** Like {@link #record}, but wrapped as a subscriber reads it. */
  public static OutputRecord output(long number, long epoch, long previousEpoch) {
    return output(number, epoch, previousEpoch, Long.BYTES);
  }

  public static OutputRecord output(long number, long epoch, long previousEpoch, int length) {
    UnsafeBuffer record = record(number, epoch, previousEpoch, length);
    return new OutputRecord().wrap(record, 0, record.capacity());
  }
}
