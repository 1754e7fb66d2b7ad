package io.hotpair.engine.internal.launch;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.internal.adapter.HeartbeatSender;
import io.hotpair.engine.internal.host.HeartbeatInterval;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.snapshot.JvmHeap;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.PeerTimeouts;
import io.hotpair.engine.kernel.node.membership.Probation;
import io.hotpair.engine.kernel.node.ports.FsyncSettings;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/** A replica's settings, which are read and validated once, before anything is started. */
public final class ReplicaSettings {
  private static final int PENDING_CAPACITY = 1 << 21;
  private static final long SEND_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The number of duty cycle stages that must fit into one heartbeat interval. This limits the
   * duration of each stage, because several stages run between two heartbeats.
   */
  private static final int STAGES_IN_HEARTBEAT = 2;

  /** A duty cycle with a backlog then takes about a quarter of the failure-detection timeout. */
  private static final int STAGES_IN_TIMEOUT = 64;

  private static final int BACKLOGS_IN_TIMEOUT = 10;

  private static final long LONGEST_STAGE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * The longest heartbeat interval of a member, whatever the setting. Heartbeats serve more than
   * failure detection: they carry the commit position and the echoes of probes. Admission, repair,
   * backups and status each expect one within a fixed time, of which the shortest is 100 ms.
   */
  private static final long LONGEST_HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * The off-heap memory that a replica needs in addition to its ring buffer, for example for the
   * media driver and the journal.
   */
  private static final long REST_MIB = 256;

  private static final int LEAST_SLOTS = 64;

  /** The raw settings, for values that only one component reads. */
  public final Settings all;

  public final Host host;
  public final int nodeId;
  public final String clusterName;
  public final Path directory;

  /** Whether this node is an observer, which is never a member (P12). */
  public final boolean isObserver;

  public final Sites sites;
  public final WarmUpMode warmUp;
  public final PeerTimeouts timeouts;
  public final PipelineSettings pipeline;
  public final SnapshotSettings snapshots;
  public final int sequencingCore;
  public final int applyCore;
  public final long heartbeatIntervalNs;
  public final long stallTimeoutNs;

  public ReplicaSettings(Settings settings, Host host) {
    all = settings;
    this.host = host;
    timeouts = timeoutsOf(settings);
    pipeline = readPipeline();
    if (ringBytes() > JvmHeap.maxDirectBytes()) {
      throw refuseRing();
    }
    snapshots = SnapshotSettings.of(settings);
    nodeId = settings.getInt(Setting.NODE_ID);
    sites = SiteSettings.of(settings);
    isObserver = host.topology().observerIds().contains(nodeId);
    if (!host.topology().nodeIds().contains(nodeId) && !isObserver) {
      throw settings.refuse(
          Setting.NODE_ID, "must be one of " + host.topology().nodeIds() + " (hotpair.nodes)");
    }
    sequencingCore = settings.getInt(Setting.CPU_SEQUENCER);
    applyCore = settings.getInt(Setting.CPU_APPLY);
    long intervalNs = host.threads().heartbeatNs(HeartbeatInterval.ofNs(settings));
    heartbeatIntervalNs =
        isObserver
            ? HeartbeatSender.UNAWAITED_INTERVAL_NS
            : Math.min(intervalNs, LONGEST_HEARTBEAT_NS);
    stallTimeoutNs = settings.getDuration(Setting.STALL_TIMEOUT_MS).toNanos();
    WarmUpMode mode = WarmUpMode.of(settings);
    warmUp = isObserver ? WarmUpMode.OFF : mode;
    clusterName = settings.get(Setting.CLUSTER);
    directory = Path.of(settings.get(Setting.DIR));
  }

  /** Returns how long a node with these settings waits for its peers. */
  public static PeerTimeouts timeoutsOf(Settings all) {
    return PeerTimeouts.of(
        all.getDuration(Setting.PATIENCE_FLOOR_US).toNanos(),
        all.getDuration(Setting.PATIENCE_CEILING_US).toNanos());
  }

  private PipelineSettings readPipeline() {
    int maxLength = all.getInt(Setting.OPERATION_MAX_LENGTH);
    return new PipelineSettings(
        readRingSize(maxLength),
        Math.max(PENDING_CAPACITY, 16 * BitUtil.findNextPositivePowerOfTwo(maxLength)),
        new ClusterConfiguration(
            maxLength, all.getInt(Setting.SESSION_WINDOW), all.getLong(Setting.DIGEST_INTERVAL)),
        all.getInt(Setting.CLIENTS_MAX),
        all.getDuration(Setting.SESSION_TIMEOUT_MS).toNanos(),
        all.getEnum(Setting.DURABILITY, Durability.class),
        readFsyncs(),
        new PipelineSettings.Waits(
            Math.max(SEND_TIMEOUT_NS, timeouts.roundTripNs()),
            all.getDuration(Setting.ACK_HOLD_US).toNanos(),
            all.getDuration(Setting.SECOND_ANSWER_US).toNanos(),
            stageNs(all),
            shareOfTimeoutNs(all, BACKLOGS_IN_TIMEOUT)),
        Capacities.PRODUCTION);
  }

  /** Returns the limits of a probation. The watchdog sees a stall as slightly longer than it is. */
  public Probation.Limits probation() {
    return new Probation.Limits(
        all.getDuration(Setting.READMISSION_MAX_MS).toNanos(),
        all.getDuration(Setting.PATIENCE_FLOOR_US).toNanos() * 3 / 4);
  }

  /** Returns the time limit of a stage. Short stages split a backlog into small batches. */
  private static long stageNs(Settings all) {
    long ns = HeartbeatInterval.ofNs(all) / STAGES_IN_HEARTBEAT;
    return Math.min(LONGEST_STAGE_NS, Math.max(ns, shareOfTimeoutNs(all, STAGES_IN_TIMEOUT)));
  }

  /** Returns 0 if the heartbeat interval is set, because the watchdog's timeout may be shorter. */
  private static long shareOfTimeoutNs(Settings all, int shares) {
    return all.isGiven(Setting.HEARTBEAT_INTERVAL_US)
        ? 0
        : all.getDuration(Setting.PATIENCE_FLOOR_US).toNanos() / shares;
  }

  /**
   * Returns the ring size. Unless the size is set explicitly, the ring uses at most half of the
   * off-heap memory.
   */
  private int readRingSize(int maxLength) {
    int slots = all.getInt(Setting.RING_SIZE);
    if (!all.isGiven(Setting.RING_SIZE)) {
      while (slots > LEAST_SLOTS && (long) slots * maxLength > JvmHeap.maxDirectBytes() / 2) {
        slots /= 2;
      }
    }
    return slots;
  }

  /** Without a progress timeout, a hung disk must still end this node's membership. */
  private FsyncSettings readFsyncs() {
    Duration progress = all.getDuration(Setting.PROGRESS_TIMEOUT_MS);
    return new FsyncSettings(
        all.getDuration(Setting.FORCE_INTERVAL_US).toNanos(),
        all.getLong(Setting.FORCE_RECORDS),
        all.getLong(Setting.WRITE_BEHIND_KIB) << 10,
        (progress.isZero() ? all.getDuration(Setting.STALL_TIMEOUT_MS) : progress).toNanos());
  }

  /**
   * Creates the error for a ring buffer that does not fit into off-heap memory. The message names
   * both settings that determine the buffer's size.
   */
  private SettingsException refuseRing() {
    long needed = (ringBytes() >> 20) + 1;
    return all.refuse(
        Setting.OPERATION_MAX_LENGTH,
        Setting.RING_SIZE.key()
            + " = "
            + pipeline.ringSize()
            + " slots of this length need "
            + needed
            + " MiB off the heap, but this JVM may use only "
            + (JvmHeap.maxDirectBytes() >> 20)
            + " MiB. Lower one of the two settings, or start Java with -XX:MaxDirectMemorySize="
            + (needed + REST_MIB)
            + "m");
  }

  /**
   * Explains why a launch ran out of memory. The ring is mentioned only if direct memory ran out.
   */
  public RuntimeException outOfMemory(OutOfMemoryError error) {
    String message = "node " + nodeId + " cannot start: " + OutOfMemory.describe(error);
    if (OutOfMemory.of(error) != OutOfMemory.DIRECT) {
      return new IllegalStateException(message, error);
    }
    return new SettingsException(
            message
                + ", or shrink the ring, which takes "
                + ((ringBytes() >> 20) + 1)
                + " MiB ("
                + Setting.RING_SIZE.key()
                + " times "
                + Setting.OPERATION_MAX_LENGTH.key()
                + ")")
        .retryable(); // an earlier launch in this JVM may still hold its buffers
  }

  private long ringBytes() {
    return (long) pipeline.ringSize() * pipeline.configuration().operationMaxLength();
  }

  /** Returns the options for a journal of this node in the given directory. */
  public ChronicleJournal.Context journalIn(Path place) {
    return new ChronicleJournal.Context()
        .directory(place)
        .clusterName(clusterName)
        .nodeId(nodeId)
        .segmentTargetBytes(snapshots.segmentBytes());
  }
}
