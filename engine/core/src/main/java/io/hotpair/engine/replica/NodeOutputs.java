package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.output.LateFeeds;
import io.hotpair.engine.internal.output.LinkHolds;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.RecordFlyweight;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

/**
 * What a node has of what its service says unasked: the log, and the thread that serves followers
 * out of it and lets old outputs go.
 */
final class NodeOutputs implements Agent, AutoCloseable {
  /** Directory of the log in that of the node: a journal, which the tools read. */
  private static final String DIRECTORY_NAME = "outputs";

  /** The unit in which old outputs go. */
  private static final long SEGMENT_RECORDS = 500_000;

  private static final int BLOCK_BYTES = 8 << 20;
  private static final long UPKEEP_MS = 100;

  /** What was not forced is verified at the next start, which waits for that. */
  private static final long FORCE_MS = 1_000;

  private static final long RETENTION_MS = 10_000;

  private final LateFeeds late;
  private final LinkHolds holds;
  private final ChronicleJournal log;
  private final Agent toucher;
  private final long mostBytes;
  private final long longestMs;
  private long nextUpkeepMs;
  private long nextForceMs;
  private long forcedRecords;
  private long nextRetentionMs;

  private NodeOutputs(Settings settings, ChronicleJournal log, LateFeeds late, LinkHolds holds) {
    this.holds = holds;
    this.log = log;
    this.late = late;
    toucher = log == null ? null : log.pageToucher();
    mostBytes = settings.getLong(Setting.OUTPUT_LOG_BYTES, 1 << 20, Long.MAX_VALUE >> 1);
    longestMs =
        TimeUnit.HOURS.toMillis(settings.getLong(Setting.OUTPUT_LOG_HOURS, 1, Short.MAX_VALUE));
  }

  /** Opens the log, if the service has any use for it, and ties it to the node. */
  static NodeOutputs open(ReplicaContext context, Node node, Runnable wake) {
    ReplicaSettings settings = context.checked;
    ChronicleJournal log = null;
    if (node.replicated().outputStreams() != null) {
      ChronicleJournal.Context place =
          settings.journalIn(settings.directory.resolve(DIRECTORY_NAME));
      log = ChronicleJournal.open(place.blockBytes(BLOCK_BYTES).segmentMaxRecords(SEGMENT_RECORDS));
    }
    LateFeeds late =
        new LateFeeds(wake, why -> context.eventLog.event("outputsNotRead", "reason", why));
    // Nobody takes anything from an observer, so it keeps nothing for anybody either.
    LinkHolds holds = settings.isObserver ? LinkHolds.NONE : new LinkHolds(context.feeding);
    node.keepOutputs(log, late, holds);
    return new NodeOutputs(settings.all, log, late, holds);
  }

  @Override
  public int doWork() throws Exception {
    int count = late.work();
    if (log != null) {
      count += toucher.doWork();
      long nowMs = System.currentTimeMillis();
      if (nowMs >= nextUpkeepMs) {
        nextUpkeepMs = nowMs + UPKEEP_MS;
        log.maintain();
      }
      if (nowMs >= nextForceMs) {
        nextForceMs = nowMs + FORCE_MS;
        force();
      }
      if (nowMs >= nextRetentionMs) {
        nextRetentionMs = nowMs + RETENTION_MS;
        letOldGo(nowMs);
      }
    }
    return count;
  }

  private void force() {
    long records = log.appendedRecords();
    if (records != forcedRecords) {
      log.forceAppended();
      forcedRecords = records;
    }
  }

  private void letOldGo(long nowMs) {
    long first = log.firstSequence();
    long endOfSegment = first + SEGMENT_RECORDS - 1;
    if (endOfSegment >= log.lastSequence() || endOfSegment >= holds.heldFrom()) {
      return;
    }
    long averageBytes = log.appendedBytes() / Math.max(1, log.appendedRecords());
    boolean isTooMuch = (log.lastSequence() - first) * averageBytes > mostBytes;
    if (isTooMuch || nowMs - timeMs(endOfSegment) > longestMs) {
      log.prune(endOfSegment);
    }
  }

  private long timeMs(long position) {
    try (JournalCursor cursor = log.cursor(position)) {
      cursor.next();
      RecordFlyweight record = new RecordFlyweight();
      record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
      return TimeUnit.NANOSECONDS.toMillis(record.timestampNs());
    }
  }

  @Override
  public void onClose() {
    late.close();
  }

  @Override
  public String roleName() {
    return "hotpair-outputs";
  }

  @Override
  public void close() {
    CloseHelper.close(log);
  }
}
