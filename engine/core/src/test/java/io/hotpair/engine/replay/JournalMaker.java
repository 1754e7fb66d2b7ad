package io.hotpair.engine.replay;

import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.QueryEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import io.hotpair.journal.sbe.SessionOpenedEncoder;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.util.function.ToIntBiFunction;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes journals as a primary does. The records' timestamps are one millisecond apart. */
public final class JournalMaker implements AutoCloseable {
  /** The base timestamp. Record 1 is one step later, at 2026-01-01T00:00:00.001Z. */
  public static final long START_NS = 1_767_225_600_000_000_000L;

  /** The interval between two records. */
  public static final long STEP_NS = 1_000_000;

  private final ChronicleJournal journal;
  private final RecordWriter writer = new RecordWriter();
  private final ExpandableArrayBuffer record = new ExpandableArrayBuffer();
  private final ExpandableArrayBuffer payload = new ExpandableArrayBuffer();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[256]);

  private JournalMaker(ChronicleJournal journal) {
    this.journal = journal;
  }

  /** Opens or creates a journal with small blocks. */
  public static JournalMaker open(Path directory, int nodeId) {
    return open(directory, nodeId, 1 << 20, Long.MAX_VALUE);
  }

  /** Opens or creates a journal. */
  public static JournalMaker open(
      Path directory, int nodeId, int blockBytes, long segmentMaxRecords) {
    ChronicleJournal.Context context =
        new ChronicleJournal.Context()
            .directory(directory)
            .clusterName("test")
            .nodeId(nodeId)
            .blockBytes(blockBytes);
    if (segmentMaxRecords != Long.MAX_VALUE) {
      context.segmentMaxRecords(segmentMaxRecords);
    }
    return new JournalMaker(ChronicleJournal.open(context));
  }

  public ChronicleJournal journal() {
    return journal;
  }

  /** Starts the next epoch. */
  public JournalMaker epoch() {
    return epochAfter(journal.epochs().lastEpoch());
  }

  /** Starts the next epoch with a record that names the given previous epoch. */
  public JournalMaker epochAfter(long previousEpoch) {
    EpochStartEncoder start = new EpochStartEncoder().wrap(payload, 0);
    long epoch = journal.epochs().lastEpoch() + 1;
    start
        .version(epoch)
        .previousEpoch(previousEpoch)
        .primaryIncarnation(5)
        .primaryId(0)
        .isForced((short) 0);
    return append(RecordKind.EPOCH_START, epoch, 0, 0, payload, start.encodedLength());
  }

  /** Appends a record that changes the rules version. */
  public JournalMaker rules(int hotpair, int service) {
    RulesEncoder rules = new RulesEncoder().wrap(payload, 0);
    rules.hotpair(hotpair).service(service).formerHotpair(1).formerService(1);
    return append(RecordKind.RULES, 0, 0, payload, rules.encodedLength());
  }

  /** Opens a session. */
  public JournalMaker session(long sessionId) {
    return session(sessionId, "");
  }

  /** Opens a session with a client key, or without one if the key's name is empty. */
  public JournalMaker session(long sessionId, String clientKey) {
    SessionOpenedEncoder opened = new SessionOpenedEncoder().wrap(payload, 0);
    opened
        .responseStreamId(7)
        .responseChannel("aeron:ipc" + (clientKey.isEmpty() ? "" : "|alias=" + clientKey));
    return append(RecordKind.SESSION_OPEN, sessionId, 0, payload, opened.encodedLength());
  }

  /** Appends a session's record whose payload is the whole buffer. */
  public JournalMaker record(RecordKind kind, long sessionId, DirectBuffer bytes) {
    return append(kind, sessionId, 0, bytes, bytes.capacity());
  }

  /** Appends a record that moves a link's position. */
  public JournalMaker linkMove(long sessionId, LinkMove move) {
    DirectBuffer bytes = move.encode();
    return append(RecordKind.LINK_MOVE, sessionId, move.number(), bytes, bytes.capacity());
  }

  /** Appends a record without payload. */
  public JournalMaker plain(RecordKind kind, long sessionId, long clientSequence) {
    return append(kind, sessionId, clientSequence, payload, 0);
  }

  /** Appends a record without payload as the first of the next epoch. */
  public JournalMaker inNextEpoch(RecordKind kind) {
    return append(kind, journal.epochs().lastEpoch() + 1, 0, 0, payload, 0);
  }

  /** Appends an operation. */
  public JournalMaker operation(
      long sessionId, long clientSequence, DirectBuffer bytes, int length) {
    return append(RecordKind.OPERATION, sessionId, clientSequence, bytes, length);
  }

  /** Appends a query. */
  public JournalMaker query(long sessionId, long number, byte[] question) {
    new QueryEncoder().wrap(payload, 0).atLeast(0).isAgain((short) 0);
    payload.putBytes(QueryEncoder.BLOCK_LENGTH, question);
    int length = QueryEncoder.BLOCK_LENGTH + question.length;
    return append(RecordKind.QUERY, sessionId, number, payload, length);
  }

  /** Appends all operations of a source to a session; returns the last client sequence. */
  public long operations(
      long sessionId,
      long firstClientSequence,
      ToIntBiFunction<MutableDirectBuffer, Integer> source) {
    long clientSequence = firstClientSequence;
    for (int n = source.applyAsInt(operation, 0); n >= 0; n = source.applyAsInt(operation, 0)) {
      operation(sessionId, clientSequence++, operation, n);
    }
    return clientSequence - 1;
  }

  private JournalMaker append(
      RecordKind kind, long sessionId, long clientSequence, DirectBuffer bytes, int length) {
    long epoch = journal.epochs().lastEpoch();
    return append(kind, epoch, sessionId, clientSequence, bytes, length);
  }

  private JournalMaker append(
      RecordKind kind,
      long epoch,
      long sessionId,
      long clientSequence,
      DirectBuffer bytes,
      int length) {
    long sequence = journal.lastSequence() + 1;
    int size = writer.encode(record, 0, kind, sessionId, clientSequence, bytes, 0, length);
    writer.stamp(epoch, sequence, START_NS + sequence * STEP_NS).seal();
    journal.append(record, 0, size);
    return this;
  }

  @Override
  public void close() {
    journal.close();
  }
}
