package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Severity;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.counters.CountersFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process's current state: its counters and its notices.
 *
 * @param process the process, or the part of a process that serves one component
 * @param own the process's own counters and, for a node, its role
 * @param nodes for a watchdog, the status of each node by id; empty for a node
 * @param links for a node, the backlog of each link that reads its outputs, by the link's name
 * @param clocks for a node, the measured clocks of the other nodes, by id
 */
public record ProcessState(
    ProcessFile.Entry process,
    NodeStatus own,
    SortedMap<Integer, NodeStatus> nodes,
    SortedMap<String, LinkBacklog> links,
    SortedMap<Integer, PeerClock> clocks) {
  /** The key of the notice of a node whose snapshots have failed their proof (S3). */
  public static final String FAILED_PROOF_NOTICE = "snapshotProof";

  private static final Pattern OWN = Pattern.compile("(?:node \\d+|watchdog) (.+)");
  private static final Pattern NODE = Pattern.compile("(?:node \\d+|watchdog) node (\\d+) (.+)");
  private static final Pattern LINK = Pattern.compile("node \\d+ link (.+): (.+)");
  private static final double NS_PER_S = 1e9;

  /** The watchdog's counters for a node that have no value before the node's first heartbeat. */
  private static final List<CounterName> FROM_HEARTBEATS =
      List.of(
          CounterName.INCARNATION,
          CounterName.VIEW_VERSION,
          CounterName.EPOCH,
          CounterName.APPENDED,
          CounterName.APPLIED,
          CounterName.LAG,
          CounterName.SILENT_NS,
          CounterName.SILENCE_MAX_NS);

  public ProcessState {
    nodes = Collections.unmodifiableSortedMap(nodes);
    links = Collections.unmodifiableSortedMap(links);
    clocks = Collections.unmodifiableSortedMap(clocks);
  }

  /**
   * Reads the state of the live and killed processes that use the given {@code hotpair.dir}, sorted
   * by name.
   */
  public static List<ProcessState> of(Path directory) {
    List<ProcessState> states = new ArrayList<>();
    for (ProcessFile.Entry process : current(ProcessFile.of(directory))) {
      if (!process.isAlive()) {
        states.add(of(process, Map.of(), 0));
        continue;
      }
      try (CountersFile counters = CountersFile.open(process.counters())) {
        Map<String, Long> values = counters.read(process.group());
        states.add(of(process, values, System.nanoTime()));
      } catch (IOException e) {
        // The process exited after its process file was read.
      }
    }
    return states;
  }

  /**
   * Returns the processes without the killed processes that have since been replaced. A new process
   * normally deletes its predecessor's file, but cannot do so if the predecessor ran as another
   * user, such as root.
   */
  static List<ProcessFile.Entry> current(List<ProcessFile.Entry> processes) {
    Set<List<String>> shown = new HashSet<>();
    processes.stream().filter(ProcessFile.Entry::isAlive).forEach(each -> shown.add(keyOf(each)));
    List<ProcessFile.Entry> current = new ArrayList<>();
    for (ProcessFile.Entry process : processes) {
      if (process.isAlive() || shown.add(keyOf(process))) {
        current.add(process);
      }
    }
    return current;
  }

  private static List<String> keyOf(ProcessFile.Entry process) {
    return List.of(process.name(), process.group());
  }

  /**
   * Builds the state from raw counters. Separates the process's own counters from its counters for
   * each node and link, and computes how long ago the counters were updated.
   */
  public static ProcessState of(ProcessFile.Entry process, Map<String, Long> counters, long nowNs) {
    Map<CounterName, Long> own = new TreeMap<>();
    SortedMap<Integer, Map<CounterName, Long>> nodes = new TreeMap<>();
    Map<String, Map<CounterName, Long>> links = new TreeMap<>();
    counters.forEach((label, value) -> {
      Matcher node = NODE.matcher(label);
      Matcher link = LINK.matcher(label);
      Matcher plain = OWN.matcher(label);
      if (node.matches()) {
        Map<CounterName, Long> row =
            nodes.computeIfAbsent(Integer.valueOf(node.group(1)), id -> new TreeMap<>());
        CounterName.of(node.group(2)).ifPresent(name -> row.put(name, value));
      } else if (link.matches()) {
        Map<CounterName, Long> row = links.computeIfAbsent(link.group(1), name -> new TreeMap<>());
        CounterName.of(link.group(2)).ifPresent(name -> row.put(name, value));
      } else if (plain.matches()) {
        CounterName.of(plain.group(1)).ifPresent(name -> own.put(name, value));
      }
    });
    long turnedAtNs = taken(own, CounterName.UPDATED_AT_NS);
    long ageNs = turnedAtNs == 0 ? 0 : Math.max(0, nowNs - turnedAtNs);
    long clockOffsetNs = taken(own, CounterName.CLOCK_OFFSET_NS);
    if (clockOffsetNs != 0) {
      own.put(CounterName.CLUSTER_TIME_US, TimeUnit.NANOSECONDS.toMicros(nowNs + clockOffsetNs));
    }
    long waitsSinceNs = taken(own, CounterName.DISK_WAITS_SINCE_NS);
    own.put(CounterName.SILENT_NS, process.isAlive() ? ageNs : NodeStatus.NO_VALUE);
    own.computeIfPresent(CounterName.WATCHDOG_SILENT_NS, (name, ns) -> aged(ns, ageNs));
    markUnset(own, turnedAtNs != 0);
    own.put(CounterName.DISK_WAIT_NS, waitsSinceNs == 0 ? 0 : Math.max(0, nowNs - waitsSinceNs));
    if (own.containsKey(CounterName.APPENDED) && own.containsKey(CounterName.APPLIED)) {
      own.put(
          CounterName.LAG,
          Math.max(0, own.get(CounterName.APPENDED) - own.get(CounterName.APPLIED)));
    }
    SortedMap<Integer, PeerClock> clocks = new TreeMap<>();
    if (isNode(process)) {
      nodes.forEach((id, row) -> PeerClock.of(row).ifPresent(clock -> clocks.put(id, clock)));
      nodes.clear();
    }
    return new ProcessState(
        process, NodeStatus.ofItself(own), heard(nodes, ageNs), backlogs(links), clocks);
  }

  private static SortedMap<String, LinkBacklog> backlogs(
      Map<String, Map<CounterName, Long>> links) {
    SortedMap<String, LinkBacklog> backlogs = new TreeMap<>();
    links.forEach((name, counters) -> backlogs.put(name, LinkBacklog.of(counters)));
    return backlogs;
  }

  private static long aged(long silentNs, long ageNs) {
    return silentNs == NodeStatus.NO_VALUE ? silentNs : silentNs + ageNs;
  }

  /**
   * Sets the counters that have no value yet to {@link NodeStatus#NO_VALUE}. The raw counters use
   * different placeholders for this, such as -1 or 0.
   */
  private static void markUnset(Map<CounterName, Long> own, boolean hasRun) {
    own.replace(CounterName.PRIMARY_NODE, -1L, NodeStatus.NO_VALUE);
    own.replace(CounterName.WIRE_VERSION, 0L, NodeStatus.NO_VALUE);
    if (!hasRun) {
      own.replace(CounterName.PRIMARY_NODE, 0L, NodeStatus.NO_VALUE);
      own.replace(CounterName.WATCHDOG_SILENT_NS, 0L, NodeStatus.NO_VALUE);
    }
    if (own.getOrDefault(CounterName.DISK_LOW, 0L) == 0) {
      own.replace(CounterName.DISK_FREE_BYTES, 0L, NodeStatus.NO_VALUE); // not measured yet
    }
  }

  /** Removes and returns a counter. Returns 0 if the process has no such counter. */
  private static long taken(Map<CounterName, Long> from, CounterName name) {
    Long value = from.remove(name);
    return value == null ? 0 : value;
  }

  /**
   * Builds each node's status from the watchdog's counters. The age of those counters is added to
   * each node's time of silence, because a stalled watchdog does not update them.
   */
  private static SortedMap<Integer, NodeStatus> heard(
      SortedMap<Integer, Map<CounterName, Long>> nodes, long ageNs) {
    // A node in an earlier epoch may have records that a forced promotion has discarded.
    long epoch =
        nodes.values().stream()
            .mapToLong(node -> node.getOrDefault(CounterName.EPOCH, 0L))
            .max()
            .orElse(0);
    long mostHeld =
        nodes.values().stream()
            .filter(node -> node.getOrDefault(CounterName.EPOCH, 0L) == epoch)
            .mapToLong(node -> node.getOrDefault(CounterName.APPENDED, 0L))
            .max()
            .orElse(0);
    SortedMap<Integer, NodeStatus> states = new TreeMap<>();
    nodes.forEach((id, node) -> {
      node.put(CounterName.LAG, Math.max(0, mostHeld - node.getOrDefault(CounterName.APPLIED, 0L)));
      node.put(CounterName.SILENT_NS, aged(node.getOrDefault(CounterName.SILENT_NS, 0L), ageNs));
      if (node.getOrDefault(CounterName.ROLE, 0L) == 0) {
        FROM_HEARTBEATS.forEach(name -> node.replace(name, NodeStatus.NO_VALUE));
      }
      states.put(id, NodeStatus.ofHeard(node));
    });
    return states;
  }

  /** Returns true for a node and false for a watchdog. */
  public boolean isNode() {
    return isNode(process);
  }

  private static boolean isNode(ProcessFile.Entry process) {
    return !process.name().equals("watchdog");
  }

  /** Returns how long the process's disk has been stalled, or 0 if the disk is responding. */
  public long diskWaitNs() {
    long waitNs = own.value(CounterName.DISK_WAIT_NS);
    return waitNs >= NodeStatus.SILENT_NS ? waitNs : 0;
  }

  /**
   * Returns one sentence for each reason why the cluster is not fully redundant, as far as this
   * process knows, and one for each critical notice. The counters show what a stalled process
   * cannot report as a notice.
   */
  public List<String> troubles() {
    List<String> troubles = new ArrayList<>();
    if (!process.isAlive()) {
      troubles.add("the process crashed or was killed. Start it again");
      return troubles;
    }
    if (diskWaitNs() > 0) {
      troubles.add(
          "the disk is stalled: a write to "
              + process.directory()
              + " has not returned for "
              + seconds(diskWaitNs()));
    }
    if (own.value(CounterName.TASK_STALLED_NS) > 0) {
      troubles.add(
          stall("the snapshot thread or a listener", own.value(CounterName.TASK_STALLED_NS)));
    }
    if (own.value(CounterName.STALLED_NS) > 0) {
      troubles.add(
          stall("this node answers nothing: a duty thread", own.value(CounterName.STALLED_NS)));
    } else if (NodeStatus.isSilent(own.counters())) {
      troubles.add(
          "the process has been stalled for "
              + seconds(own.value(CounterName.SILENT_NS))
              + ": it is suspended, gets no CPU time, or waits for its disk");
    }
    process.notices().values().stream()
        .map(NoticeCode::of)
        .filter(code -> code.severity() == Severity.CRITICAL)
        .distinct()
        .forEach(code -> troubles.add("the notice " + code + " is critical"));
    if (isNode()) {
      addOfNode(troubles);
    } else {
      nodes.forEach((id, node) -> addOfHeard(id, node, troubles));
    }
    return troubles;
  }

  private static String stall(String subject, long ns) {
    return subject
        + " has made no progress for "
        + seconds(ns)
        + ". The event threadStalled has its stack trace";
  }

  private void addOfNode(List<String> troubles) {
    if (own.role().equals(NodeStatus.SILENT)) {
      return; // Its information about other processes is stale.
    }
    if (own.value(CounterName.WATCHDOG_SILENT_NS) >= NodeStatus.SILENT_NS) {
      troubles.add("the watchdog is unreachable, so there is no failover");
    }
    if (own.value(CounterName.DISK_LOW) != 0) {
      troubles.add("the disk is nearly full, so intake is paused while this node is primary");
    }
    if (process.notices().containsKey(FAILED_PROOF_NOTICE)) {
      troubles.add("the service cannot restore its snapshots, so the journal will fill the disk");
    }
    if (own.isServing()) {
      long members = own.value(CounterName.MEMBERS);
      long wanted = own.value(CounterName.CONFIGURED_NODES);
      if (members < wanted) {
        troubles.add(members + " of " + wanted + " nodes are serving");
      }
    } else if (!own.role().equals("observer") && !own.isInactive()) {
      troubles.add("this node is not serving: it is " + own.role());
    }
  }

  private static void addOfHeard(int id, NodeStatus node, List<String> troubles) {
    if (!node.isServing() && !node.isObserver() && !node.isInactive()) {
      troubles.add(
          "node "
              + id
              + switch (node.role()) {
                case NodeStatus.SILENT ->
                    " has sent no heartbeat for " + seconds(node.value(CounterName.SILENT_NS));
                case NodeStatus.UNKNOWN -> " has sent no heartbeat yet";
                default -> " is not serving: it is " + node.role();
              });
    }
  }

  private static String seconds(long ns) {
    return String.format(Locale.ROOT, "%.1f s", ns / NS_PER_S);
  }

  /**
   * Returns the state as printed by {@code status --json}. Keys are in camel case, and values are
   * numbers, strings or collections of them. A counter that has no value yet is null.
   */
  public Map<String, Object> toJson() {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("name", process.name());
    object.put("pid", process.pid());
    object.put("build", process.build().toString());
    object.putAll(named(own));
    object.put("alive", process.isAlive());
    object.put("notices", process.notices());
    object.put("noticeCodes", noticeCodes());
    object.put("troubles", troubles());
    if (isNode()) {
      Map<String, Object> rows = new TreeMap<>();
      links.forEach((name, backlog) -> rows.put(name, backlog.toJson()));
      object.put("links", rows);
      object.put("serviceBuild", process.service() == null ? null : process.service().toJson());
      Map<String, Object> peers = new TreeMap<>();
      clocks.forEach((id, clock) -> peers.put(Integer.toString(id), clock.toJson()));
      object.put("clocks", peers);
    } else {
      object.remove("role");
      Map<String, Object> rows = new TreeMap<>();
      nodes.forEach((id, node) -> rows.put(Integer.toString(id), named(node)));
      object.put("nodes", rows);
    }
    return object;
  }

  /** Returns the code of each current notice, by the notice's key. */
  public SortedMap<String, String> noticeCodes() {
    SortedMap<String, String> codes = new TreeMap<>();
    process.notices().forEach((key, text) -> codes.put(key, NoticeCode.of(text).name()));
    return codes;
  }

  private static Map<String, Object> named(NodeStatus node) {
    Map<String, Object> named = new TreeMap<>();
    node.counters().forEach((name, value) -> named.put(camelCase(name.label()), orNull(value)));
    named.put("role", node.role());
    named.computeIfPresent("state", (name, number) -> node.state());
    return named;
  }

  /** Returns null for a counter that has no value yet. */
  private static Long orNull(long value) {
    return value == NodeStatus.NO_VALUE ? null : value;
  }

  private static String camelCase(String label) {
    StringBuilder name = new StringBuilder();
    for (String word : label.split(" ", -1)) {
      name.append(
          name.length() == 0 ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
    }
    return name.toString();
  }
}
