package io.hotpair.engine.config;

import static io.hotpair.engine.config.SettingType.FLAG;
import static io.hotpair.engine.config.SettingType.PATH;
import static io.hotpair.engine.config.SettingType.TEXT;
import static io.hotpair.engine.config.SettingType.Whole.Constraint.MULTIPLE_OF_32;
import static io.hotpair.engine.config.SettingType.Whole.Constraint.POWER_OF_TWO;
import static io.hotpair.engine.config.SettingType.Whole.UNLIMITED;
import static io.hotpair.engine.config.SettingType.choice;
import static io.hotpair.engine.config.SettingType.time;
import static io.hotpair.engine.config.SettingType.whole;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.hotpair.transport.Topology;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Every setting of Hotpair: the key in a {@code .properties} file, its default and what it means.
 * Those that a user has a reason to change stand in the manual under the task that they belong to;
 * the others are for experts, or accepted without effect because a rule took their place.
 */
public enum Setting {
  CLUSTER(
      Task.WHO,
      "hotpair.cluster",
      TEXT,
      "hotpair",
      "name of the pair; journals, registers and clients of another one are refused",
      "two pairs share a network"),
  NODES(
      Task.WHO,
      "hotpair.nodes",
      TEXT,
      "0=127.0.0.1,1=127.0.0.1",
      "id=host of every node, ids 0 to 31",
      "the nodes have hosts of their own"),
  OBSERVERS(
      Task.WHO,
      "hotpair.observers",
      TEXT,
      "",
      "id=host of every observer, ids 0 to 31 that no node has: it follows the pair, answers"
          + " questions, and takes no part in anything else",
      "there is to be a warm backup in another place, or one that answers questions"),
  NODE_ID(
      Task.WHO,
      "hotpair.node.id",
      whole(0, Topology.MAX_NODE_ID),
      "0",
      "which of them this process is",
      "this is the second node"),
  WATCHDOG_HOST(
      Task.WHO,
      "hotpair.watchdog.host",
      TEXT,
      "127.0.0.1",
      "host of the watchdog",
      "the watchdog has a host of its own"),
  WATCHDOGS(
      Task.WHO,
      "hotpair.watchdogs",
      TEXT,
      "",
      "hosts of several watchdogs, as in `10.0.0.3, 10.0.0.4`, in place of hotpair.watchdog.host:"
          + " the first that lives decides; HOST:PORT where one is to have a port of its own",
      "another watchdog is to take over when the first one's host is gone"),
  DIR(
      Task.WHO,
      "hotpair.dir",
      PATH,
      "hotpair-data",
      "directory of the journal (nodes) or the register (watchdog)",
      "it belongs on another disk"),
  SERVICE(
      Task.WHO,
      "hotpair.service",
      TEXT,
      "orderbook",
      "what `hotpair node` carries: orderbook, risk, clearing, kv, or the class of your own"
          + " service; an engine that embeds a node gives it itself",
      "you try another one"),
  SERVICE_JAR(
      Task.WHO,
      "hotpair.service.jar",
      TEXT,
      "",
      "jars of that class, as in a class path: `engine.jar:lib/*`",
      "it is not on the class path"),
  CHANNEL(
      Task.NETWORK,
      "hotpair.channel",
      choice(ChannelMode.class),
      "multicast",
      "multicast, unicast (to a list of hosts) or ipc (one process)",
      "the network has no multicast, as in clouds"),
  INTERFACE(
      Task.NETWORK,
      "hotpair.interface",
      TEXT,
      "127.0.0.1",
      "address of the network interface to use",
      "processes run on several hosts"),
  MULTICAST_GROUP(
      Task.NETWORK,
      "hotpair.multicast.group",
      TEXT,
      Topology.DEFAULT_GROUP,
      "multicast address (IPv4), its last number odd",
      "routers are to pass it on: take one of 239.192.0.0/14"),
  PORT_BASE(
      Task.NETWORK,
      "hotpair.port.base",
      whole(1024, 65_000),
      "20400",
      "first of 100 UDP ports: feeds, +50 watchdog, +60 ingress, +61 records; TCP +50: lifelines",
      "another program uses them; stay below net.ipv4.ip_local_port_range"),
  MTU(
      Task.NETWORK,
      "hotpair.mtu",
      whole(512, 65_504).only(MULTIPLE_OF_32),
      "1408",
      "most bytes of a datagram, 512 to 65504, a multiple of 32: 1408 fits any Ethernet"
          + " frame, 8192 a jumbo frame; where it is not set and all is on loopback, 32768",
      "the network takes jumbo frames, which carry more operations each"),
  AERON_DIR(
      Task.NETWORK,
      "hotpair.aeron.dir",
      PATH,
      "",
      "directory of the media driver; empty: one of this process's own in /dev/shm",
      "/dev/shm is small, and operations are long or clients many"),
  KEY_FILE(
      Task.KEYS,
      "hotpair.key.file",
      PATH,
      "",
      "file with the pair's key, made by `hotpair key`, the same for all its processes and"
          + " clients; who does not have it is not heard",
      "others can reach the network"),
  CLIENT_KEYS(
      Task.KEYS,
      "hotpair.client.keys",
      PATH,
      "",
      "file of the nodes with clients that have keys of their own, and the owners that each may"
          + " state",
      "a client must not be able to speak as a node, or as another client"),
  OPERATION_MAX_LENGTH(
      Task.CLIENTS,
      "hotpair.operation.max.length",
      whole(512, Topology.MAX_PAYLOAD_LENGTH),
      "2048",
      "longest operation in bytes, 512 to 1048576, the pair's; nodes need hotpair.ring.size"
          + " times this beside their heap",
      "operations are longer"),
  SESSION_WINDOW(
      Task.CLIENTS,
      "hotpair.session.window",
      whole(1, 1 << 20).only(POWER_OF_TWO),
      "4096",
      "operations a client may have unanswered; a power of two, the pair's",
      "clients send larger bursts"),
  SESSION_TIMEOUT_MS(
      Task.CLIENTS,
      "hotpair.session.timeout.ms",
      time(MILLISECONDS, 100, Integer.MAX_VALUE),
      "30000",
      "milliseconds of silence after which a client loses its session",
      "the engine cancels the orders of clients that are gone, and should do so sooner"),
  CLIENTS_MAX(
      Task.CLIENTS,
      "hotpair.clients.max",
      whole(1, 1024),
      "1024",
      "most client sessions, and most subscribers, that a node accepts at a time, 1 to 1024",
      ""),
  SECOND_ANSWER_US(
      Task.CLIENTS,
      "hotpair.second.answer.us",
      time(MICROSECONDS, 0, 100_000),
      "10000",
      "microseconds after which the primary, too, gives an answer that its client has not"
          + " confirmed; 0: both nodes answer at once",
      "the network to the clients loses datagrams: 0, here or in a client's own settings"),
  PATIENCE_FLOOR_US(
      Task.FAILOVER,
      "hotpair.patience.floor.us",
      time(MICROSECONDS, 40, 60_000_000),
      "20000",
      "least silence in microseconds before the watchdog suspects a node",
      "duty threads have cores of their own: some hundreds to 2000 make a failover as much faster"),
  HEARTBEAT_INTERVAL_US(
      Task.FAILOVER,
      "hotpair.heartbeat.interval.us",
      time(MICROSECONDS, 10, 10_000_000),
      "200",
      "microseconds between a node's heartbeats, the same for nodes and watchdog; at most a"
          + " quarter of hotpair.patience.floor.us, and so where only that is set",
      "the watchdog's patience is below 800, and the nodes' settings do not have it"),
  DURABILITY(
      Task.DURABILITY,
      "hotpair.durability",
      choice(DurabilityMode.class),
      "mapped",
      "mapped, forced-when-alone (before an answer, while no other node holds it) or forced"
          + " (always)",
      "both hosts may lose their power at once"),
  FORCE_INTERVAL_US(
      Task.DURABILITY,
      "hotpair.force.interval.us",
      time(MICROSECONDS, 0, Integer.MAX_VALUE),
      "0",
      "microseconds after which what was appended is forced in the background; 0: not for"
          + " that reason",
      "such a loss may take the last milliseconds, but not more, and answers should not"
          + " wait for the disk"),
  THREADS(
      Task.THREADS,
      "hotpair.threads",
      choice(ThreadingMode.class),
      "shared",
      "shared (one duty thread) or dedicated (a thread for each part)",
      "a node has five cores to itself"),
  IDLE(
      Task.THREADS,
      "hotpair.idle",
      choice(IdlePolicy.class),
      "auto",
      "what an idle duty thread does: wait (for datagrams, in the kernel), backoff, yield or spin;"
          + " auto: wait on fewer than eight processors, else yield",
      "each duty thread has a core to itself (spin), or it never has (wait)"),
  WATCHDOG_IDLE(
      Task.THREADS,
      "hotpair.watchdog.idle",
      choice(IdlePolicy.class),
      "wait",
      "the same for the watchdog, which has little to do and may leave cores to others",
      "the watchdog has a core to itself (spin)"),
  CPU_SEQUENCER(
      Task.THREADS,
      "hotpair.cpu.sequencer",
      whole(-1, 1023),
      "-1",
      "core for the sequencing thread; -1: any",
      "cores are set aside for it"),
  OUTPUT_LOG_BYTES(
      Task.DISK,
      "hotpair.output.log.bytes",
      whole(1 << 20, UNLIMITED),
      "4294967296",
      "maximum size of the output log in bytes; only outputs that a link has not consumed can exceed it",
      "followers and owners stay away for longer, or the disk is small"),
  RETENTION(
      Task.DISK,
      "hotpair.retention",
      choice(RetentionPolicy.class),
      "delete",
      "what becomes of journal segments that no snapshot and no peer needs: delete, archive"
          + " or keep",
      "the whole journal is kept for an audit"),
  RETENTION_ARCHIVE_DIR(
      Task.DISK,
      "hotpair.retention.archive.dir",
      PATH,
      "",
      "where they go to with hotpair.retention = archive",
      "they are archived"),
  VOLUME_SINGLE(
      Task.EXPERT,
      "hotpair.volume.single",
      FLAG,
      "false",
      "true: the platform guarantees that the volume of hotpair.dir is in one place at a"
          + " time, so that a process may come back with it on another host"),
  DRIVER(
      Task.EXPERT,
      "hotpair.driver",
      choice(DriverMode.class),
      "embedded",
      "Aeron media driver: embedded, or external at hotpair.aeron.dir"),
  REGISTER_CREATE(
      Task.EXPERT,
      "hotpair.register.create",
      FLAG,
      "false",
      "true: the watchdog makes a new register; it must not exist"),
  WATCHDOG_ID(
      Task.EXPERT,
      "hotpair.watchdog.id",
      whole(0, Byte.MAX_VALUE),
      "",
      "which of hotpair.watchdogs this watchdog is, counted from 0; empty: the one on this host"),
  CPU_APPLY(
      Task.EXPERT,
      "hotpair.cpu.apply",
      whole(-1, 1023),
      "-1",
      "core for the apply thread when dedicated; -1: any"),
  RING_SIZE(
      Task.EXPERT,
      "hotpair.ring.size",
      whole(64, 1 << 20).only(POWER_OF_TWO),
      "8192",
      "slots of the ring, a power of two; where it is not set, fewer if operations may be so long"
          + " that the ring would take more than half of the memory beside the heap"),
  DIGEST_INTERVAL(
      Task.EXPERT,
      "hotpair.digest.interval",
      whole(1, Integer.MAX_VALUE),
      "4096",
      "records between two digests, the pair's"),
  PATIENCE_CEILING_US(
      Task.EXPERT,
      "hotpair.patience.ceiling.us",
      time(MICROSECONDS, 1, 60_000_000),
      "100000",
      "most patience in microseconds: of what is learned, and until five seconds were"
          + " learned from, or a node has just come; at least hotpair.patience.floor.us"),
  PATIENCE_MARGIN(
      Task.EXPERT,
      "hotpair.patience.margin",
      new SettingType.Decimal(1, 1_000),
      "2.0",
      "factor on the learned quantile of heartbeat gaps"),
  PATIENCE_QUANTILE(
      Task.EXPERT,
      "hotpair.patience.quantile",
      new SettingType.Decimal(0.5, 1),
      "0.99999",
      "quantile of heartbeat gaps that is learned"),
  PATIENCE_START_MS(
      Task.EXPERT,
      "hotpair.patience.start.ms",
      time(MILLISECONDS, 1, 3_600_000),
      "3000",
      "milliseconds to wait for a node that was never heard since the watchdog started"),
  PROGRESS_TIMEOUT_MS(
      Task.EXPERT,
      "hotpair.progress.timeout.ms",
      time(MILLISECONDS, 0, 3_600_000),
      "1000",
      "milliseconds after which a node that beats but does not move while another one does"
          + " is suspected; 0: never"),
  ACK_HOLD_US(
      Task.EXPERT,
      "hotpair.ack.hold.us",
      time(MICROSECONDS, 0, 100_000),
      "1000",
      "microseconds for which the hot node of two holds acks back that nobody waits for, so that"
          + " many records share one"),
  FORCE_RECORDS(
      Task.EXPERT,
      "hotpair.force.records",
      whole(0, UNLIMITED),
      "0",
      "records after which the journal is forced in the background; 0: not for that reason"),
  WRITE_BEHIND_KIB(
      Task.EXPERT,
      "hotpair.journal.write.behind.kib",
      whole(0, 1 << 20),
      "128",
      "KiB of the journal that are written to the disk at a time, in the background, where"
          + " nothing forces it anyway; 0: none, so the system writes all of half a minute at"
          + " once (Linux)"),
  OUTPUT_LOG_HOURS(
      Task.EXPERT,
      "hotpair.output.log.hours",
      time(HOURS, 1, Short.MAX_VALUE),
      "24",
      "for how long followers and owners can get the service's outputs"),
  JOURNAL_SEGMENT_RECORDS(
      Task.EXPERT,
      "hotpair.journal.segment.records",
      whole(1, 1L << 34),
      "4000000",
      "records of one journal segment, the unit in which the journal is pruned"),
  RETENTION_HOLD_RECORDS(
      Task.EXPERT,
      "hotpair.retention.hold.records",
      whole(0, UNLIMITED),
      "20000000",
      "most records that are kept for a follower that is catching up; it gets a snapshot then"),
  DISK_LOW_BYTES(
      Task.EXPERT,
      "hotpair.disk.low.bytes",
      whole(0, UNLIMITED),
      "1073741824",
      "free space below which the primary takes nothing more from clients; at 256 MiB a"
          + " node stops"),
  SNAPSHOT_OPERATIONS(
      Task.EXPERT,
      "hotpair.snapshot.operations",
      whole(0, UNLIMITED),
      "10000000",
      "records after which the hot node takes a snapshot; 0: not for that reason"),
  SNAPSHOT_BYTES(
      Task.EXPERT,
      "hotpair.snapshot.bytes",
      whole(0, UNLIMITED),
      "4294967296",
      "bytes of journal after which the hot node takes a snapshot; 0: not for that reason"),
  SNAPSHOT_INTERVAL_S(
      Task.EXPERT,
      "hotpair.snapshot.interval.s",
      time(SECONDS, 0, Integer.MAX_VALUE),
      "3600",
      "seconds after which the hot node takes a snapshot; 0: not for that reason"),
  SNAPSHOT_REPLAY_RECORDS(
      Task.EXPERT,
      "hotpair.snapshot.replay.records",
      whole(0, UNLIMITED),
      "200000",
      "records that a starting node is to replay at most, where a snapshot costs less: a member"
          + " takes one after so many, and one that ends in order leaves one; 0, or with the other"
          + " three intervals at 0: not for that reason"),
  SNAPSHOT_PRIMARY_FACTOR(
      Task.EXPERT,
      "hotpair.snapshot.primary.factor",
      whole(0, 1000),
      "4",
      "how much longer the primary waits, so that its journal is bounded too; 0: it takes none"),
  SNAPSHOT_CPU_PERCENT(
      Task.EXPERT,
      "hotpair.snapshot.cpu.percent",
      whole(1, 100),
      "25",
      "share of a core that taking a snapshot may use; it must keep up with the journal. Two fifths"
          + " of it where only hotpair.snapshot.replay.records asks for one"),
  SNAPSHOT_KEEP(
      Task.EXPERT,
      "hotpair.snapshot.keep",
      whole(1, 1000),
      "2",
      "snapshots that are kept; the journal is kept from the oldest of them on"),
  SLICE_US(
      Task.GONE, "hotpair.slice.us", TEXT, "100", "the system decides how long a thread's turn is"),
  SNAPSHOT_SCHEDULING(
      Task.GONE,
      "hotpair.snapshot.scheduling",
      TEXT,
      "auto",
      "hotpair.snapshot.cpu.percent keeps that thread back"),
  SNAPSHOT_WRITE_CPU_PERCENT(
      Task.GONE,
      "hotpair.snapshot.write.cpu.percent",
      TEXT,
      "5",
      "writing a snapshot has the share of hotpair.snapshot.cpu.percent, too"),
  WATCHDOG_STALL_US(
      Task.GONE,
      "hotpair.watchdog.stall.us",
      TEXT,
      "1000",
      "it follows from hotpair.patience.floor.us"),
  LIFELINE(
      Task.GONE,
      "hotpair.lifeline",
      TEXT,
      "true",
      "nodes hold a lifeline to the watchdog wherever they can"),
  JOURNAL_MEMORY_MIB(
      Task.GONE,
      "hotpair.journal.memory.mib",
      TEXT,
      "256",
      "the system decides how much of the journal stays in memory"),
  STAND_IN_US(Task.GONE, "hotpair.stand.in.us", TEXT, "100", "each duty cycle has one thread"),
  CPU_STAND_IN(Task.GONE, "hotpair.cpu.stand.in", TEXT, "-1", "each duty cycle has one thread"),
  REHEARSAL_INTERVAL_MS(
      Task.GONE,
      "hotpair.rehearsal.interval.ms",
      TEXT,
      "100",
      "failovers are rehearsed once, at the start"),
  REGISTER_FLUSH_MS(
      Task.GONE,
      "hotpair.register.flush.ms",
      TEXT,
      "100",
      "a view is forced to the disk when it changes");

  private static final Map<String, Setting> BY_KEY =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(Setting::key, Function.identity()));

  /** What a user is at who looks for a setting, as the manual's headings say it. */
  private enum Task {
    WHO("Who takes part"),
    NETWORK("Network"),
    KEYS("Who is heard"),
    CLIENTS("Clients and operations"),
    FAILOVER("Noticing a failure"),
    DURABILITY("Durability"),
    THREADS("Threads and cores"),
    DISK("Snapshots and disk"),
    EXPERT("For experts"),
    GONE("Accepted, without effect");

    private final String heading;

    Task(String heading) {
      this.heading = heading;
    }
  }

  private final Task task;
  private final String key;

  @SuppressWarnings("ImmutableEnumChecker") // every SettingType is an immutable record
  private final SettingType type;

  private final String defaultValue;
  private final String meaning;
  private final String reason;

  Setting(Task task, String key, SettingType type, String defaultValue, String meaning) {
    this(task, key, type, defaultValue, meaning, "");
  }

  Setting(
      Task task, String key, SettingType type, String defaultValue, String meaning, String reason) {
    this.task = task;
    this.key = key;
    this.type = type;
    this.defaultValue = defaultValue;
    this.meaning = meaning;
    this.reason = reason;
  }

  /**
   * Looks a setting up by its key.
   *
   * @param key as in a {@code .properties} file.
   * @return null if there is no such setting.
   */
  public static Setting of(String key) {
    return BY_KEY.get(key);
  }

  /**
   * Key in a {@code .properties} file, and name of the system property.
   *
   * @return key.
   */
  public String key() {
    return key;
  }

  /**
   * What holds where nothing is said.
   *
   * @return default value.
   */
  public String defaultValue() {
    return defaultValue;
  }

  /**
   * Describes the type and range of this setting.
   *
   * @return text such as "a whole number from 1 to 1024".
   */
  public String allowedValues() {
    return type.description();
  }

  SettingType type() {
    return type;
  }

  /**
   * What it means, for people; of one without effect, the rule that took its place.
   *
   * @return one line.
   */
  public String meaning() {
    return meaning;
  }

  /**
   * When a user changes it.
   *
   * @return completes "change it when"; empty where only an expert would.
   */
  public String reason() {
    return reason;
  }

  /**
   * What it is listed under.
   *
   * @return a heading, the same for settings that stand beside each other.
   */
  public String heading() {
    return task.heading;
  }

  /**
   * Whether it does anything. One that does not is accepted, so that old files and programs go on.
   *
   * @return false if a rule took its place.
   */
  public boolean hasEffect() {
    return task != Task.GONE;
  }
}
