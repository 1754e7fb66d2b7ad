package io.hotpair.engine.operator.inspect;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Checks the order of the records in a journal or an output log. In a journal, each epoch must
 * begin with an EpochStart record that names the previous epoch. No other record may be an
 * EpochStart.
 *
 * <p>An output log has no EpochStart records, and skips epochs that had no outputs. For an output
 * log, this class instead checks that each stream's outputs are numbered consecutively, and that
 * each output names the epoch of its predecessor.
 */
final class OrderCheck {
  private final Map<Long, Last> streams = new HashMap<>();
  private boolean isBegun;
  private long epoch;
  private long epochs;

  private record Last(long number, long epoch) {}

  /** Checks the scan's current record. */
  void onRecord(JournalScan scan) {
    RecordFlyweight record = scan.record();
    if (!isBegun) {
      isBegun = true;
      long before = scan.epochBeforeSegment();
      epochs += before == 0 || before == epoch ? 0 : 1;
      epoch = before;
    }
    if (record.kind() == RecordKind.OUTPUT) {
      onOutput(scan);
    } else if (record.kind() == RecordKind.EPOCH_START) {
      onEpochStart(scan);
    } else if (record.epoch() != epoch) {
      throw damage(scan, "is the first of epoch %d, but is not an EpochStart", record.epoch());
    }
    epochs += record.epoch() == epoch ? 0 : 1;
    epoch = record.epoch();
  }

  /**
   * Handles a gap in a backup. The next record starts a new segment, and need not follow the
   * previous record.
   */
  void onGap() {
    isBegun = false;
    streams.clear();
  }

  private void onEpochStart(JournalScan scan) {
    RecordFlyweight record = scan.record();
    if (record.epoch() == epoch) {
      throw damage(scan, "begins epoch %d again", epoch);
    }
    if (record.payloadLength() < EpochStartDecoder.BLOCK_LENGTH) {
      throw damage(scan, "is an EpochStart of %d bytes", record.payloadLength());
    }
    long named = RecordText.epochStart(record).previousEpoch();
    if (named != epoch) {
      throw damage(
          scan,
          "begins epoch %d after %d, but the previous record has epoch %d",
          record.epoch(),
          named,
          epoch);
    }
  }

  private void onOutput(JournalScan scan) {
    RecordFlyweight record = scan.record();
    long number = record.clientSequence();
    long named = RecordText.output(record).previousEpoch();
    Last last = streams.put(record.sessionId(), new Last(number, record.epoch()));
    if (last != null && (number != last.number + 1 || named != last.epoch)) {
      throw damage(
          scan,
          "is output %d and follows epoch %d, but the previous output of its stream is %d of epoch"
              + " %d",
          number,
          named,
          last.number,
          last.epoch);
    }
  }

  private static JournalException damage(JournalScan scan, String format, Object... values) {
    String what = String.format(Locale.ROOT, format, values);
    return new JournalException(
        "record " + scan.sequence() + " in segment " + scan.segmentName() + " " + what);
  }

  long epochs() {
    return epochs;
  }
}
