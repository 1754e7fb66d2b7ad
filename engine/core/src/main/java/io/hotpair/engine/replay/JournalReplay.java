package io.hotpair.engine.replay;

import io.hotpair.engine.internal.session.AnswerOutput;
import io.hotpair.engine.internal.session.RecordPlayer;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.internal.session.Session;
import io.hotpair.engine.internal.snapshot.SnapshotException;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replays a node's journal through a service: the same records in the same order give the same
 * state, answers and digest as on the live node. It takes no lock and writes nothing, so the node
 * may run meanwhile; the replay then ends with the last record that it finds. One thread.
 */
public final class JournalReplay implements AutoCloseable {
  private final Context context;
  private final ReplaySource scan;
  private final ReplicatedState state;
  private final RecordFlyweight record = new RecordFlyweight();
  private final RecordPlayer player = new RecordPlayer(record);
  private final ReplayPacer pacer;
  private boolean isPending;
  private long sequence;
  private long epoch;
  private long timestampNs;
  private long operations;

  private JournalReplay(Context context, ReplaySource scan) {
    this.context = context;
    this.scan = scan;
    state = new ReplicatedState(context.service, new Answers(), context.sessionWindow);
    pacer = new ReplayPacer(context.speed, SystemNanoClock.INSTANCE, LockSupport::parkNanos);
    if (context.snapshot != null) {
      context.snapshot.restore(scan, state);
      sequence = context.snapshot.sequence();
      epoch = context.snapshot.epoch();
      timestampNs = context.snapshot.timestampNs();
    } else if (scan.firstSequence() > 1) {
      throw new JournalException(
          context.directory
              + " begins with record "
              + scan.firstSequence()
              + ": a replay without a snapshot needs every record from 1 on. Start from a snapshot (--from-snapshot), add the archive (--archive), or replay a backup");
    }
  }

  /**
   * Opens a journal for replay.
   *
   * @param context settings; they are checked here.
   * @return a replay before the first record, or before the first one behind the snapshot.
   * @throws JournalException if there is no journal, its first records were pruned, or it does not
   *     continue the snapshot.
   * @throws SnapshotException if the snapshot is of another service, or the service refuses it.
   * @throws IllegalArgumentException if a setting is wrong.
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
   * Applies the next record; for going through an incident step by step.
   *
   * @return false if the end that was asked for, or that of the journal, is reached.
   * @throws JournalException if the record is damaged, naming segment and sequence.
   */
  public boolean step() {
    // A record that is too late stays where it is, so that no later call skips it.
    if (!isPending && (sequence >= context.toSequence || !scan.next())) {
      return false;
    }
    RecordFlyweight next = scan.record();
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

  private void apply(RecordFlyweight next) {
    record.wrap(next.buffer(), next.offset(), next.length());
    long ignored = state.ignored();
    player.apply(state);
    if (record.kind() == RecordKind.OPERATION) {
      operations++;
      if (state.ignored() != ignored) {
        listener().onIgnored(player.operation());
      }
    }
  }

  /** Who is told of the record that is being applied. */
  private ReplayListener listener() {
    return record.sequence() >= context.fromSequence ? context.listener : ReplayListener.NONE;
  }

  /**
   * Applies all records up to the end that was asked for, or that of the journal.
   *
   * @return sequence of the last record that was applied; 0 if there is none.
   * @throws JournalException if a record is damaged, naming segment and sequence.
   */
  public long run() {
    while (step()) {
      // until the end
    }
    return sequence;
  }

  /**
   * Whether the replay has stopped at a record that is later than {@link Context#untilNs}. If not,
   * the journal may end before that time.
   *
   * @return false as long as no such record was read.
   */
  public boolean hasLaterRecord() {
    return isPending;
  }

  /**
   * Runs the service's {@link ReplicatedService#onQuery} on the state after the last applied
   * record. Call it after {@link #run}, or between steps.
   *
   * @param query the bytes that a client would send.
   * @return the service's response.
   * @throws RuntimeException whatever {@code onQuery} throws. The replay can continue afterwards.
   */
  public byte[] query(byte[] query) {
    ExpandableArrayBuffer response = new ExpandableArrayBuffer();
    int length = state.onQuery(new UnsafeBuffer(query), 0, query.length, response);
    if (length < 0 || length > response.capacity()) {
      throw new IllegalStateException(
          "onQuery returned " + length + ", which is not the length of what it wrote");
    }
    return Arrays.copyOf(response.byteArray(), length);
  }

  /**
   * The state after the last record that was applied.
   *
   * @return the state; its service is the one of the context.
   */
  public State state() {
    return state::digest;
  }

  /**
   * Sequence of the last record that was applied.
   *
   * @return 0 if there is none.
   */
  public long sequence() {
    return sequence;
  }

  /**
   * The record up to which a snapshot stands for the journal.
   *
   * @return 0 if the replay began with record 1.
   */
  public long snapshotSequence() {
    return context.snapshot == null ? 0 : context.snapshot.sequence();
  }

  /**
   * Epoch of the last record that was applied.
   *
   * @return 0 if there is none.
   */
  public long epoch() {
    return epoch;
  }

  /**
   * Time of the last record that was applied.
   *
   * @return nanoseconds since 1970-01-01T00:00Z; 0 if there is none.
   */
  public long timestampNs() {
    return timestampNs;
  }

  /**
   * How many client operations were seen, repeated ones too.
   *
   * @return count.
   */
  public long operations() {
    return operations;
  }

  /**
   * How many bytes of the journal were read, to be held against its size.
   *
   * @return bytes.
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
      listener().onAnswer(player.operation(), buffer, length);
    }

    @Override
    public void onRepeat(Session session, long clientSequence) {
      listener().onRepeat(player.operation());
    }
  }

  /** The service's state with its sessions, answers and timers. */
  @FunctionalInterface
  public interface State {
    /**
     * A digest of the state and of all answers so far, as the live nodes compare it.
     *
     * @return the digest after the last record that was applied.
     */
    long digest();
  }

  /** Settings of a replay. */
  public static final class Context {
    private static final int DEFAULT_SESSION_WINDOW = 4096;

    private Path directory;
    private Path archive;
    private ReplicatedService service;
    private int sessionWindow = DEFAULT_SESSION_WINDOW;
    private long fromSequence = 1;
    private long toSequence = Long.MAX_VALUE;
    private long untilNs = Long.MAX_VALUE;
    private ReplayStart snapshot;
    private ReplaySpeed speed = ReplaySpeed.FULL;
    private ReplayListener listener = ReplayListener.NONE;

    /**
     * Checks the settings.
     *
     * @return this.
     * @throws IllegalArgumentException naming the setting that is wrong.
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

    /**
     * Directory of the node whose journal is replayed.
     *
     * @param value path.
     * @return this.
     */
    public Context directory(Path value) {
      directory = value;
      return this;
    }

    /**
     * Sets the node's archive, from which the replay reads records that the node has pruned.
     *
     * @param value the node's {@code hotpair.retention.archive.dir}; none by default.
     * @return this.
     */
    public Context archive(Path value) {
      archive = value;
      return this;
    }

    /**
     * Service that the records go through.
     *
     * @param value a new one, with the settings of the live one.
     * @return this.
     */
    public Context service(ReplicatedService value) {
      service = value;
      return this;
    }

    /**
     * How many answers are kept per session, as {@code hotpair.session.window} of the live node. It
     * changes neither answers nor digests.
     *
     * @param value a power of two; 4096 by default.
     * @return this.
     */
    public Context sessionWindow(int value) {
      sessionWindow = value;
      return this;
    }

    /**
     * First sequence of which the listener is told. Those before it are applied all the same: the
     * state depends on them.
     *
     * @param value 1 by default.
     * @return this.
     */
    public Context fromSequence(long value) {
      fromSequence = value;
      return this;
    }

    /**
     * Last sequence to apply.
     *
     * @param value the end of the journal by default.
     * @return this.
     */
    public Context toSequence(long value) {
      toSequence = value;
      return this;
    }

    /**
     * Moment up to which records are applied, that moment included.
     *
     * @param value nanoseconds since 1970-01-01T00:00Z; the end of the journal by default.
     * @return this.
     */
    public Context untilNs(long value) {
      untilNs = value;
      return this;
    }

    /**
     * Snapshot that the replay begins from, in place of record 1: what it holds need not be
     * replayed, and may be pruned. The listener hears only of the records behind it.
     *
     * @param value of the same pair and service; {@link ReplayStart#newest} finds one. By default
     *     none.
     * @return this.
     */
    public Context snapshot(ReplayStart value) {
      snapshot = value;
      return this;
    }

    /**
     * How fast it goes.
     *
     * @param value {@link ReplaySpeed#FULL} by default.
     * @return this.
     */
    public Context speed(ReplaySpeed value) {
      speed = value;
      return this;
    }

    /**
     * Who is told of each operation and its answer.
     *
     * @param value none by default.
     * @return this.
     */
    public Context listener(ReplayListener value) {
      listener = value;
      return this;
    }
  }
}
