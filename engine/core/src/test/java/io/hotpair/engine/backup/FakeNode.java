package io.hotpair.engine.backup;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.NodePosition;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.directory.Membership;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import io.hotpair.journal.sbe.SessionOpenedEncoder;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.LongStateService;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a node's directory with the real journal, state and snapshots, but without a network. */
final class FakeNode implements AnswerOutput, AutoCloseable {
  static final String STREAM = "sums";
  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static final long SESSION = 7;
  private static final int SEGMENT_RECORDS = 20;

  final Path directory;
  final Settings settings;
  final ChronicleJournal journal;
  final ChronicleJournal outputs;

  /** The digest after each applied record, by sequence. */
  final List<Long> digests = new ArrayList<>(List.of(0L));

  private final ReplicatedState state = new ReplicatedState(new Sum(), this, 16);
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
  private final RecordFlyweight record = new RecordFlyweight();
  private long epoch;
  private long clientSequence;

  /** Null unless operations are being collected. */
  private BatchWriter batch;

  /** Adds up its operations, and publishes each sum. */
  static class Sum extends LongStateService {
    private Outputs out;

    @Override
    public void onStart(ServiceContext context) {
      out = context.outputs(STREAM);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      state += operation.buffer().getLong(operation.offset());
      out.buffer().putLong(0, state);
      out.toStream(1, Long.BYTES);
      return 0;
    }

    @Override
    public long digest() {
      return state;
    }
  }

  FakeNode(Path directory, long clusterId) {
    this(Settings.defaults().with(Setting.DIR, directory), clusterId);
  }

  /** Starts with three records: the epoch's start, the rules, and a session. */
  FakeNode(Settings settings, long clusterId) {
    this.settings = settings;
    directory = Path.of(settings.get(Setting.DIR));
    String archive = settings.get(Setting.RETENTION_ARCHIVE_DIR);
    journal =
        ChronicleJournal.open(
            context(directory).archiveDirectory(archive.isEmpty() ? null : Path.of(archive)));
    outputs = ChronicleJournal.open(context(directory.resolve("outputs")));
    Membership.open(directory).keep(clusterId, 1, 1);
    new SnapshotStore(directory).prepare();
    state.skipping(journal::skips);
    newEpoch();
    rules(ReplicatedState.RULES);
    open(SESSION, "");
  }

  FakeNode rules(int hotpair) {
    new RulesEncoder().wrap(buffer, RecordLayout.PAYLOAD_OFFSET).hotpair(hotpair).service(1);
    commit(RecordKind.RULES, 0, 0, RulesEncoder.BLOCK_LENGTH);
    return this;
  }

  private ChronicleJournal.Context context(Path path) {
    return new ChronicleJournal.Context()
        .directory(path)
        .clusterName(settings.get(Setting.CLUSTER))
        .nodeId(0)
        .blockBytes(256 << 10)
        .minFreeBytes(0)
        .segmentMaxRecords(SEGMENT_RECORDS);
  }

  /** Record n has the time START + n seconds. */
  static Instant timeOf(long sequence) {
    return START.plusSeconds(sequence);
  }

  long applied() {
    return digests.size() - 1L;
  }

  FakeNode newEpoch() {
    new EpochStartEncoder().wrap(buffer, RecordLayout.PAYLOAD_OFFSET).previousEpoch(epoch);
    epoch++;
    commit(RecordKind.EPOCH_START, 0, 0, EpochStartEncoder.BLOCK_LENGTH);
    return this;
  }

  void open(long sessionId, String channel) {
    SessionOpenedEncoder opened =
        new SessionOpenedEncoder()
            .wrap(buffer, RecordLayout.PAYLOAD_OFFSET)
            .responseChannel(channel);
    commit(RecordKind.SESSION_OPEN, sessionId, 0, opened.encodedLength());
  }

  /** Commits operations until the journal ends with a sequence. */
  FakeNode runTo(long sequence) {
    while (applied() < sequence) {
      buffer.putLong(RecordLayout.PAYLOAD_OFFSET, applied());
      commit(RecordKind.OPERATION, SESSION, ++clientSequence, Long.BYTES);
    }
    return this;
  }

  /** Commits an operation, and skips it. */
  FakeNode skipNext() {
    journal.storeSkips(journal.skips().with(List.of(new Skip(epoch, applied() + 1))));
    return runTo(applied() + 1);
  }

  /** Commits an operation that came over a link. */
  void receive(String source, long number) {
    receive(source, number, 1);
  }

  void receive(String source, long number, long outputEpoch) {
    buffer.putLong(RecordLayout.PAYLOAD_OFFSET, number);
    buffer.putLong(RecordLayout.PAYLOAD_OFFSET + Long.BYTES, outputEpoch);
    commit(RecordKind.OPERATION, LinkSession.idOf(source), number, 2 * Long.BYTES);
  }

  void bindLink(String source, long clusterId) {
    commitOfLink(RecordKind.SESSION_NAME, source, 0, LinkSession.binding(clusterId).encode());
  }

  void moveLink(String source, LinkMove move) {
    commitOfLink(RecordKind.LINK_MOVE, source, move.number(), move.encode());
  }

  private void commitOfLink(RecordKind kind, String source, long number, DirectBuffer payload) {
    buffer.putBytes(RecordLayout.PAYLOAD_OFFSET, payload, 0, payload.capacity());
    commit(kind, LinkSession.idOf(source), number, payload.capacity());
  }

  void appendUncommitted() {
    append(RecordKind.OPERATION, SESSION, clientSequence + 1, Long.BYTES);
  }

  private void append(RecordKind kind, long sessionId, long number, int payloadLength) {
    RecordWriter writer = new RecordWriter();
    long sequence = journal.lastSequence() + (batch == null ? 0 : batch.count()) + 1;
    int length = writer.encode(buffer, 0, kind, sessionId, number, payloadLength);
    writer.stamp(epoch, sequence, EpochNanos.of(timeOf(sequence))).seal();
    record.wrap(buffer, 0, length);
    if (batch == null) {
      journal.append(buffer, 0, length);
    } else {
      assertTrue(batch.add(record));
    }
  }

  /** Stores the operations that {@code work} commits as one journal entry. */
  void inOneBatch(Runnable work) {
    journal.maintain();
    batch = new BatchWriter();
    work.run();
    long before = journal.appendedBytes();
    journal.append(batch);
    assertEquals(batch.length(), journal.appendedBytes() - before);
    batch = null;
  }

  private void commit(RecordKind kind, long sessionId, long number, int payloadLength) {
    append(kind, sessionId, number, payloadLength);
    new RecordPlayer(record).apply(state);
    digests.add(state.digest());
  }

  @Override
  public void onOutput(OutputRecord output) {
    outputs.append(output.encode(), 0, output.recordLength());
  }

  FakeNode snapshot() {
    SnapshotHeader header =
        new SnapshotHeader(
            settings.get(Setting.CLUSTER),
            state.serviceName(),
            applied(),
            epoch,
            EpochNanos.of(timeOf(applied())),
            state.digest(),
            journal.epochs().upTo(applied()));
    new SnapshotStore(directory).write(header, state, Pacer.none());
    return this;
  }

  /** Takes a snapshot, and prunes all that precedes it. */
  FakeNode snapshotAndPrune() {
    SnapshotStore store = new SnapshotStore(directory);
    store.list().forEach(store::delete);
    snapshot();
    journal.force();
    journal.prune(applied());
    return this;
  }

  /** Returns a context in which the cluster's time is that of the last record. */
  BackupContext backupContext(Path target) {
    BackupContext context = new BackupContext().settings(settings).to(target).maxBytesPerSecond(0);
    context.positions = currentAfter(Duration.ZERO);
    return context;
  }

  /** Returns this node's position at some time after its last record. */
  Function<Path, Optional<NodePosition>> currentAfter(Duration idle) {
    return path ->
        Optional.of(
            new NodePosition(
                applied(),
                outputs.lastSequence(),
                timeOf(applied()).plus(idle),
                journal.firstSequence(),
                outputs.firstSequence()));
  }

  BackupResult backUp(Path target) {
    return run(backupContext(target));
  }

  /** Runs a backup that must fail because of a new gap, and returns what it has completed. */
  BackupResult backUpWithGap(Path target) {
    List<BackupResult> results = new ArrayList<>();
    BackupContext context =
        backupContext(target)
            .listener(
                new BackupListener() {
                  @Override
                  public void onCompleted(BackupResult result) {
                    results.add(result);
                  }
                });
    assertFails(BackupException.class, () -> run(context), "has a new gap");
    return results.getFirst();
  }

  static BackupResult run(BackupContext context) {
    try (Backup backup = Backup.open(context)) {
      return backup.run().get(0);
    }
  }

  /** Checks that a restored directory, or a backup, replays to this node's state at a sequence. */
  void assertReplaysTo(long sequence, Path other) {
    JournalReplay.Context context =
        new JournalReplay.Context()
            .directory(other)
            .service(new Sum())
            .snapshot(ReplayStart.newest(other, null, Long.MAX_VALUE, Long.MAX_VALUE).orElse(null));
    try (JournalReplay replay = JournalReplay.open(context)) {
      assertEquals(sequence, replay.run());
      assertEquals(digests.get((int) sequence), replay.state().digest());
    }
  }

  @Override
  public void close() {
    CloseHelper.closeAll(journal, outputs);
  }
}
