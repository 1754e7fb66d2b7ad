package io.hotpair.engine.replay;

import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ServiceBuffer;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replays a node's journal through a service. The replay produces the same state, answers and
 * digest as the live node did.
 *
 * <p>A replay takes no lock and writes nothing, so the node may be running. In that case the replay
 * ends at the last record that it finds. Not thread-safe.
 */
public final class JournalReplay implements AutoCloseable {
  private final Context context;
  private final ReplaySource scan;
  private final ReplicatedState state;

  private final RecordPlayer player = new RecordPlayer();
  private final SessionChanges changes;
  private final ReplayPacer pacer;
  private final Long2ObjectHashMap<Path> snapshots = new Long2ObjectHashMap<>();
  private final ReplayStart start;

  /** The recently closed sessions, oldest first. An operation can follow its session's end. */
  private final Map<Long, Sender> closed = new LinkedHashMap<>();

  private RecordFields record;
  private boolean isSkipping;
  private boolean isIgnoring;
  private boolean isPending;
  private long sequence;
  private long epoch;
  private long timestampNs;
  private long operations;

  private record Sender(String name, String clientKey) {}

  private JournalReplay(Context context, ReplaySource scan) {
    this.context = context;
    this.scan = scan;
    state = new ReplicatedState(context.service, new Answers(), context.sessionWindow);
    state.skipping(scan::skips);
    changes = new SessionChanges(state, change -> listener().onSession(change));
    new SnapshotStore(context.directory)
        .list()
        .forEach(it -> snapshots.put(it.sequence(), it.path()));
    pacer = new ReplayPacer(context.speed, SystemNanoClock.INSTANCE, LockSupport::parkNanos);
    start = context.snapshot == null ? importedState(context, scan) : context.snapshot;
    if (start != null) {
      start.restore(scan, state);
      sequence = start.sequence();
      epoch = start.epoch();
      timestampNs = start.timestampNs();
    } else if (scan.firstSequence() > 1) {
      throw new JournalException(
          context.directory
              + " begins with record "
              + scan.firstSequence()
              + ": a replay without a snapshot needs every record from 1 on. Start from a snapshot (--from-snapshot), add the archive (--archive), or replay a backup");
    }
  }

  /** Returns the snapshot that an import has put in the place of record 1, or null. */
  private static ReplayStart importedState(Context context, ReplaySource scan) {
    return scan.firstSequence() == 2
        ? ReplayStart.newest(context.directory, context.archive, 1, Long.MAX_VALUE).orElse(null)
        : null;
  }

  /**
   * Validates the context, and opens a journal for replay.
   *
   * @return a replay that is positioned before record 1, or before the first record after the
   *     snapshot.
   * @throws JournalException if there is no journal, its first records were pruned, or it does not
   *     continue from the snapshot.
   * @throws SnapshotException if the snapshot belongs to another service, or the service rejects
   *     it.
   * @throws IllegalArgumentException if a setting is invalid.
   */
  public static JournalReplay open(Context context) {
    context.conclude();
    ReplaySource scan = new ReplaySource(context.directory, context.archive, context.firstRecord());
    try {
      return new JournalReplay(context, scan);
    } catch (RuntimeException e) {
      scan.close();
      throw e;
    }
  }

  /**
   * Applies the next record. Use this method to go through an incident step by step.
   *
   * @return false if the replay has reached the configured end or the end of the journal.
   * @throws JournalException if the record is corrupt. The message names the segment and the
   *     sequence number.
   */
  public boolean step() {
    // A record after untilNs stays pending, so that a later call does not skip it.
    if (!isPending && (sequence >= context.toSequence || !scan.next())) {
      return false;
    }
    RecordFields next = scan.record();
    long recordedNs = next.timestampNs();
    if (recordedNs > context.untilNs) {
      isPending = true;
      return false;
    }
    isPending = false;
    pacer.await(recordedNs);
    apply(next);
    sequence = record.sequence();
    epoch = record.epoch();
    timestampNs = recordedNs;
    return true;
  }

  private void apply(RecordFields next) {
    record = next;
    player.at(next);
    changes.before(next);
    long ignored = state.ignored();
    SnapshotFile replacement = snapshotInsteadOfRecord();
    isSkipping = replacement != null || scan.skips().contains(next.epoch(), next.sequence());
    if (replacement == null) {
      player.apply(state);
    } else {
      state.leaveOut(player.operation());
      context.restorer.restore(replacement, state);
    }
    if (record.kind() == RecordKind.OPERATION) {
      operations++;
      if (state.ignored() != ignored) {
        isIgnoring = true;
        listener().onIgnored(player.operation());
        isIgnoring = false;
      }
    } else if (isForcedPromotion()) {
      listener().onForcedPromotion(record.sequence(), record.timestampNs());
    }
  }

  private boolean isForcedPromotion() {
    int length = EpochStartDecoder.BLOCK_LENGTH;
    if (record.kind() != RecordKind.EPOCH_START || record.payloadLength() < length) {
      return false;
    }
    EpochStartDecoder decoder = new EpochStartDecoder();
    decoder.wrap(record.buffer(), record.payloadOffset(), length, EpochStartDecoder.SCHEMA_VERSION);
    return decoder.isForced() == 1;
  }

  /** Returns the snapshot with which an earlier release skipped the current record, or null. */
  private SnapshotFile snapshotInsteadOfRecord() {
    boolean isPossible =
        !RulesFeature.SKIPS_ARE_STORED.isIn(state.rules()) && record.kind() == RecordKind.OPERATION;
    Path path = isPossible ? snapshots.get(record.sequence()) : null;
    SnapshotFile file =
        path != null && Files.exists(path)
            ? SnapshotFile.verifyOrSkip(path, (at, why) -> {})
            : null;
    return file != null && file.replacesLastRecord(state) ? file : null;
  }

  /** Returns the listener for the current record. Records before fromSequence are not reported. */
  private ReplayListener listener() {
    return record != null && record.sequence() >= context.fromSequence
        ? context.listener
        : ReplayListener.NONE;
  }

  /**
   * Applies all records up to the configured end or the end of the journal.
   *
   * @return the sequence number of the last applied record, or 0 if there is none.
   * @throws JournalException if a record is corrupt. The message names the segment and the sequence
   *     number.
   */
  public long run() {
    while (step()) {
      // step() does the work
    }
    return sequence;
  }

  /**
   * Returns whether the replay has stopped at a record that is later than {@link Context#untilNs}.
   * If the result is false after {@link #run}, the journal may end before that time.
   */
  public boolean hasLaterRecord() {
    return isPending;
  }

  /**
   * Runs the service's {@link ReplicatedService#onQuery} on the state after the last applied
   * record. Call it after {@link #run}, or between steps. The query has no sender, so its session
   * id is 0.
   *
   * @param query the bytes that a client would send.
   * @return the service's response.
   * @throws RuntimeException whatever {@code onQuery} throws. The replay can continue afterwards.
   */
  public byte[] query(byte[] query) {
    ServiceBuffer response = ServiceBuffer.forAnswers(error -> {});
    int length = state.onQuery(0, new UnsafeBuffer(query), 0, query.length, response);
    if (length > response.capacity()) {
      throw new IllegalStateException(
          "onQuery returned " + length + ", which is not the length of what it wrote");
    }
    byte[] bytes = new byte[length];
    response.getBytes(0, bytes);
    return bytes;
  }

  /**
   * Returns the replicated state after the last applied record. To inspect the service's own state,
   * use the service instance that you passed to the context.
   */
  public State state() {
    return state::digest;
  }

  /**
   * Returns a session's durable name. Call this from the {@link ReplayListener}, or between steps,
   * to learn who sent an operation.
   *
   * @return the name, or an empty string if the session is anonymous or not open. During {@link
   *     ReplayListener#onIgnored}, a recently closed session still has its name.
   */
  public String sessionName(long sessionId) {
    Sender sender = senderOf(sessionId);
    return sender == null ? "" : sender.name();
  }

  /**
   * Returns the name of a session's client key, like {@link #sessionName}.
   *
   * @return the name, or an empty string if the session has no key of its own or is not open.
   */
  public String clientKey(long sessionId) {
    Sender sender = senderOf(sessionId);
    return sender == null ? "" : sender.clientKey();
  }

  /**
   * Returns whether {@link #sessionName} is reliable for a session. The sender of an ignored
   * operation is unknown if, for example, its session had closed before the replay's snapshot.
   */
  public boolean knowsSender(long sessionId) {
    Session session = state.session(sessionId);
    return session == null ? senderOf(sessionId) != null : !hasForgottenName(session);
  }

  /**
   * Explains why an operation of a session was not applied. Call this from {@link
   * ReplayListener#onIgnored}. The wording may change between releases.
   */
  public String whyIgnored(long sessionId) {
    return changes.whyIgnored(sessionId);
  }

  /** Returns whether a session name has been opened, and not released since. */
  public boolean hasName(String name) {
    return state.generationOf(name) != 0;
  }

  /** Returns the number of the last output to an owner, or 0 if there was none. */
  public long lastOutputTo(long owner) {
    return state.outputStreams() == null ? 0 : state.outputStreams().lastNumber(owner);
  }

  /** Before rules version 8, a session forgets a name that it loses. */
  private static boolean hasForgottenName(Session session) {
    return session.hasLostName() && session.name().isEmpty() && !session.isClosedByService();
  }

  private Sender senderOf(long sessionId) {
    Session session = state.session(sessionId);
    if (session != null) {
      return new Sender(session.name(), session.clientKey());
    }
    return isIgnoring ? closed.get(sessionId) : null;
  }

  /** Returns the sequence number of the last applied record, or 0 if there is none. */
  public long sequence() {
    return sequence;
  }

  /**
   * Returns the sequence number of the snapshot from which the replay started, or 0 if the replay
   * started at record 1.
   */
  public long snapshotSequence() {
    return start == null ? 0 : start.sequence();
  }

  /** Returns the epoch of the last applied record, or 0 if there is none. */
  public long epoch() {
    return epoch;
  }

  /**
   * Returns the timestamp of the last applied record.
   *
   * @return nanoseconds since 1970-01-01T00:00Z, or 0 if no record was applied.
   */
  public long timestampNs() {
    return timestampNs;
  }

  /** Returns the number of client operations read so far, including duplicates. */
  public long operations() {
    return operations;
  }

  /**
   * Returns the number of journal bytes read so far. Compare it with the journal's size to show
   * progress.
   */
  public long bytesRead() {
    return scan.bytesRead();
  }

  @Override
  public void close() {
    scan.close();
  }

  private final class Answers implements AnswerOutput {
    @Override
    public void onAnswer(
        Session session, long clientSequence, long at, DirectBuffer buffer, int length) {
      if (isSkipping) {
        listener().onSkipped(player.operation());
      }
      listener().onAnswer(player.operation(), buffer, length);
    }

    @Override
    public void onOutput(OutputRecord output) {
      if (listener() == ReplayListener.NONE) {
        return;
      }
      long id = output.stream();
      listener()
          .onOutput(
              new ReplayOutput(
                  id < 0 ? state.outputStreams().names().get((int) -id - 1) : "",
                  id < 0 ? ReplayOutput.NO_OWNER : id,
                  output.number(),
                  output.madeBy(),
                  output.timestampNs(),
                  new UnsafeBuffer(output.buffer(), output.offset(), output.length())));
    }

    @Override
    public void onNameReply(Session session, long at, NameReply reply) {
      changes.onNameReply(session, reply);
    }

    @Override
    public void onNameLost(Session session) {
      changes.onNameLost(session);
    }

    @Override
    public void onClosedByService(Session session) {
      changes.onClosedByService(session);
    }

    @Override
    public void onClosed(Session session) {
      changes.onClosed(session);
      closed.remove(session.id());
      if (!hasForgottenName(session)) {
        closed.put(session.id(), new Sender(session.name(), session.clientKey()));
      }
      if (closed.size() > Capacity.CLOSED_SESSIONS.production()) {
        closed.remove(closed.keySet().iterator().next());
      }
    }

    @Override
    public void onRepeat(Session session, long clientSequence) {
      listener().onRepeat(player.operation());
    }
  }

  /**
   * The replicated state, which consists of the service's state, the sessions, their answers and
   * the timers.
   */
  @FunctionalInterface
  public interface State {
    /**
     * Returns the digest of the state and of all answers, as of the last applied record. The live
     * nodes compute the same digest to detect divergence.
     */
    long digest();
  }

  /** The settings of a replay. */
  public static final class Context {
    private static final int DEFAULT_SESSION_WINDOW = 4096;

    private Path directory;
    private Path archive;
    private ReplicatedService service;
    private StateRestorer restorer = StateRestorer.IN_PLACE;
    private int sessionWindow = DEFAULT_SESSION_WINDOW;
    private long fromSequence = 1;
    private long toSequence = Long.MAX_VALUE;
    private long untilNs = Long.MAX_VALUE;
    private ReplayStart snapshot;
    private ReplaySpeed speed = ReplaySpeed.FULL;
    private ReplayListener listener = ReplayListener.NONE;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a setting is invalid. The message names the setting.
     */
    public Context conclude() {
      require(directory != null, "directory is not set");
      require(service != null, "service is not set");
      require(
          BitUtil.isPowerOfTwo(sessionWindow),
          "sessionWindow is " + sessionWindow + ", but must be a power of two");
      require(fromSequence >= 1, "fromSequence is " + fromSequence + ", but must be 1 or more");
      require(
          toSequence >= fromSequence,
          "toSequence is " + toSequence + ", but must not be below fromSequence " + fromSequence);
      if (snapshot != null) {
        require(
            toSequence >= snapshot.sequence(),
            "toSequence is "
                + toSequence
                + ", but must not be below the snapshot's sequence "
                + snapshot.sequence());
        require(
            untilNs >= snapshot.timestampNs(),
            "untilNs is before the snapshot of record " + snapshot.sequence());
        require(
            fromSequence == 1 || fromSequence > snapshot.sequence(),
            "fromSequence is "
                + fromSequence
                + ", but must be after the snapshot of record "
                + snapshot.sequence());
      }
      return this;
    }

    private long firstRecord() {
      return snapshot == null ? 1 : snapshot.sequence() + 1;
    }

    private static void require(boolean condition, String message) {
      if (!condition) {
        throw new IllegalArgumentException("replay: " + message);
      }
    }

    /** Sets the directory of the node whose journal is replayed. Required. */
    public Context directory(Path value) {
      directory = value;
      return this;
    }

    /**
     * Sets the node's archive, from which the replay reads records that the node has pruned.
     *
     * @param value the node's {@code hotpair.retention.archive.dir}. By default, no archive is
     *     read.
     */
    public Context archive(Path value) {
      archive = value;
      return this;
    }

    /**
     * Sets the service that applies the records. Required.
     *
     * @param value a new instance, configured like the live service.
     */
    public Context service(ReplicatedService value) {
      service = value;
      return this;
    }

    /**
     * Lets the replay replace its service. Early releases stored a skip as a snapshot, which the
     * replay reads when it reaches that record. By default, the running instance reads it.
     *
     * @param value returns a new instance, which takes the place of the previous one.
     */
    public Context successors(Supplier<ReplicatedService> value) {
      restorer = StateRestorer.intoNew(value);
      return this;
    }

    /**
     * Sets how many answers are cached per session, like {@code hotpair.session.window} on the live
     * node. The value affects neither answers nor digests.
     *
     * @param value a power of two. The default is 4096.
     */
    public Context sessionWindow(int value) {
      sessionWindow = value;
      return this;
    }

    /**
     * Sets the sequence number of the first record to report to the listener. Earlier records are
     * still applied, because the state depends on them. The default is 1.
     */
    public Context fromSequence(long value) {
      fromSequence = value;
      return this;
    }

    /**
     * Sets the sequence number of the last record to apply. By default, the replay runs to the end
     * of the journal.
     */
    public Context toSequence(long value) {
      toSequence = value;
      return this;
    }

    /**
     * Sets the timestamp up to which records are applied, inclusive. By default, the replay runs to
     * the end of the journal.
     *
     * @param value nanoseconds since 1970-01-01T00:00Z.
     */
    public Context untilNs(long value) {
      untilNs = value;
      return this;
    }

    /**
     * Sets a snapshot from which to start. By default, the replay starts at record 1, or from the
     * snapshot of an imported cluster. The records that the snapshot covers are not replayed or
     * reported to the listener, so they may have been pruned.
     *
     * @param value a snapshot of the same cluster and service. Use {@link ReplayStart#newest} to
     *     find one.
     */
    public Context snapshot(ReplayStart value) {
      snapshot = value;
      return this;
    }

    /** Sets the replay speed. The default is {@link ReplaySpeed#FULL}. */
    public Context speed(ReplaySpeed value) {
      speed = value;
      return this;
    }

    /**
     * Sets the listener that receives the operations, answers and outputs. By default, there is no
     * listener.
     */
    public Context listener(ReplayListener value) {
      listener = value;
      return this;
    }
  }
}
