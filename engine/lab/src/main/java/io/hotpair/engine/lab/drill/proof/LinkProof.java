package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.engine.operator.inspect.Records;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.agrona.collections.LongArrayList;

/**
 * Verifies a link between two components. The source's outputs come from a reference run over its
 * journal. Each output must appear in the target's journal exactly once, in order, and with the
 * same bytes.
 */
public final class LinkProof implements OutputSink {
  private final SystemSettings.Link link;
  private final long streamId;
  private final ReceivedOutputs.Checksum checksum = new ReceivedOutputs.Checksum();
  private final LongArrayList published = new LongArrayList();
  private final List<String> problems = new ArrayList<>();
  private long taken;

  /**
   * Creates the checker.
   *
   * @param streamId the id of the stream that feeds the link. The source's n-th public stream has
   *     the id -n.
   */
  public LinkProof(SystemSettings.Link link, long streamId) {
    this.link = link;
    this.streamId = streamId;
  }

  public SystemSettings.Link link() {
    return link;
  }

  @Override
  public void onOutput(OutputRecord output) {
    if (output.stream() == streamId) {
      published.addLong(
          checksum.of(output.epoch(), 0, 0, output.buffer(), output.offset(), output.length()));
    }
  }

  /** Checks the target's journal, which must contain at least {@code due} outputs from the link. */
  public void compare(JournalReader target, long due) {
    long sessionId = LinkSession.idOf(link.source());
    Records.forEach(
        target,
        record -> {
          if (record.sessionId() == sessionId && record.kind() == RecordKind.OPERATION) {
            check(record, ++taken);
          }
        });
    if (taken < due) {
      problems.add((due - taken) + " outputs are missing, the first is " + (taken + 1));
    }
  }

  private void check(RecordFlyweight record, long expected) {
    if (!problems.isEmpty()) {
      return; // The first problem is enough to locate the cause.
    }
    String where = "record " + record.sequence();
    long number = RecordNumbers.storedLinkPosition(record);
    if (number != expected) {
      problems.add(where + " is output " + number + ", but " + expected + " was expected");
    } else if (number > published.size()) {
      problems.add(where + " is output " + number + ", which was never published");
    } else if (checksum(record) != published.getLong((int) number - 1)) {
      problems.add(where + " differs from output " + number);
    }
  }

  private long checksum(RecordFlyweight record) {
    int length = LinkSession.operationLength(record.sessionId(), record.payloadLength());
    int offset = record.payloadOffset();
    long epoch = record.buffer().getLong(offset + length, ByteOrder.LITTLE_ENDIAN);
    return checksum.of(epoch, 0, 0, record.buffer(), offset, length);
  }

  public List<String> problems() {
    return problems.stream().map(problem -> name() + ": " + problem).toList();
  }

  public String name() {
    return link.source() + " -> " + link.to();
  }

  public long count() {
    return published.size();
  }

  public String text() {
    return String.format(Locale.ROOT, "%s %,d", name(), published.size());
  }
}
