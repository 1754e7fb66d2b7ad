package io.hotpair.benchmarks.page;

import java.util.List;

/** The heading, the description of the method and the table rows of a section. */
record SectionLayout(String title, String method, List<Row> rows) {
  static final Row PATH_OVER_IPC =
      Row.micros("One order over IPC, µs", "path ns").at("one order over IPC");
  static final Row PATH_OVER_UDP =
      Row.micros("One order over UDP, µs", "path ns").at("one order over UDP");
  static final Row P50 = Row.of("Latency p50, µs", "p50 µs");
  static final Row P99 = Row.of("Latency p99, µs", "p99 µs");
  static final Row HIGHEST_RATE =
      Row.of("Highest rate, operations per second", "highest sustained/s");
  static final Row SATURATED_RATE =
      Row.of("Answers per second, one session", "answers/s").at("1 session");
  static final Row RATE_OF_16 =
      Row.of("Answers per second, 16 sessions", "answers/s").at("16 sessions");
  static final Row FIRST_P99 = Row.of("First second, p99, µs", "first second p99 µs");
  private static final Row STEADY_P99 = Row.of("Steady state, p99, µs", "steady p99 µs");
  static final Row REPLAY_RATE = Row.of("Operations per second", "replayed/s");
  static final Row GAP = Row.millis("Gap between answers, ms", "gap µs");

  static final Row LAUNCH =
      Row.of("From launch to the first answer, ms", "launch to first answer ms");
  static final Row P90 = Row.of("Latency p90, µs", "p90 µs");
  static final Row DISK = Row.of("Disk bytes per operation", "disk bytes/op");

  private static final Row WARM_UP = Row.count("Warm-up load, s", "warm-up s");
  private static final Row RUN_QUEUE = Row.count("Run-queue delay p99, µs", "run queue p99 µs");
  private static final Row STALLED = Row.count("Machine stalls, ms", "machine stood still ms");
  private static final Row NETWORK = Row.of("Network bytes per operation", "wire bytes/op");
  private static final Row MEMORY = Row.of("Nodes' resident memory, MiB", "nodes RSS MiB");
  private static final Row UNANSWERED = Row.count("Unanswered operations", "unanswered");
  private static final List<Row> FAILOVER =
      List.of(
          GAP,
          Row.millis("Detection of the failure, ms", "detection µs"),
          Row.millis("From detection to the first answer, ms", "all after detection µs"),
          Row.of("Until the node has rejoined, ms", "rejoin ms"),
          Row.count("Operations offered", "offered"),
          Row.count("Operations that our client did not resend", "given up by the client"),
          Row.count("Other unanswered operations", "never answered"),
          Row.count("Acknowledged operations lost", "answered and lost"));

  static SectionLayout of(Section section) {
    return switch (section) {
      case METER -> meter();
      case HEADLINE -> headline();
      case THROUGHPUT -> throughput();
      case SATURATION -> saturation();
      case MULTICAST -> multicast();
      case MULTICAST_SATURATION -> multicastSaturation();
      case RECORDED -> recorded();
      case FORCED -> forced();
      case TRADERS -> traders();
      case REPLAY -> replay();
      case COLD -> cold();
      case BURST -> burst();
      case IDLE -> idle();
      case SETUPS -> setups();
      case KILLED -> killed();
      case STOPPED -> stopped();
      case FAULTS -> faults();
    };
  }

  private static SectionLayout meter() {
    String udp = PATH_OVER_UDP.label();
    return new SectionLayout(
        "The software's own latency",
        """
        One thread drives a client, a subscriber and both nodes, with Aeron and the journals. No thread waits for a core or a network, so the
        time from an order's offer to its answer is what the software itself costs. The values are means of one-second slices.
        UDP means multicast here.
        """,
        List.of(
            PATH_OVER_IPC,
            PATH_OVER_UDP,
            Row.count("System calls on that path", "system calls").at(udp),
            Row.count("Clock reads on that path", "clock reads").at(udp),
            Row.micros("Primary's time per order in batches, µs", "primary ns").at("batches"),
            Row.micros("Standby's time per order in batches, µs", "standby ns").at("batches")));
  }

  private static SectionLayout headline() {
    return new SectionLayout(
        "Warm latency and cost",
        """
        The headline workload is the sample order book with its outputs and a subscriber, at an Ethernet MTU. Aeron Cluster runs the
        same order book on three nodes, and sends the same outputs through its egress. *Run-queue delay* is the time for which a thread
        was ready to run but had no core.
        """,
        List.of(
            P50,
            P90,
            P99,
            Row.of("From order to subscriber, p50, µs", "output p50 µs"),
            Row.of("From order to subscriber, p99, µs", "output p99 µs"),
            Row.of("Nodes' CPU time per 100,000 operations, ms", "nodes CPU ms/100k"),
            MEMORY,
            NETWORK,
            DISK,
            UNANSWERED,
            RUN_QUEUE,
            STALLED,
            WARM_UP));
  }

  private static SectionLayout saturation() {
    return new SectionLayout(
        "Saturated rate",
        """
        A closed loop keeps 4,096 orders of the headline workload in flight. The time runs until the subscriber has its last
        output. Orders from several sessions overtake each other, so the order book then rejects some, and fills others differently.

        The systems do different work for each order. Both journal it, replicate it, apply it on every node, and send its answer and outputs.
        Hotpair also stores and hashes the outputs, and both of its nodes apply the order a second time, for snapshots. Aeron Cluster does none
        of that, but it has a third replica, and its client sends no batches.
        """,
        List.of(
            SATURATED_RATE,
            Row.of("Nodes' CPU time per 100,000 operations, ms", "nodes CPU ms/100k")
                .at("1 session"),
            Row.of("CPU time of all processes per 100,000 operations, ms", "machine CPU ms/100k")
                .at("1 session"),
            NETWORK.at("1 session"),
            DISK.at("1 session"),
            RATE_OF_16,
            Row.count("Received outputs per operation, 16 sessions", "outputs/op")
                .at("16 sessions")));
  }

  private static SectionLayout multicast() {
    return new SectionLayout(
        "Warm latency with multicast",
        """
        Hotpair's clients and nodes send by multicast, and so does Aeron Cluster's leader. Its clients send only to the leader, and so stay on unicast.
        """,
        List.of(P50, P90, P99, NETWORK, UNANSWERED, STALLED, WARM_UP));
  }

  private static SectionLayout multicastSaturation() {
    return new SectionLayout(
        "Saturated rate with multicast",
        "This repeats the saturated rate of one session, with the channels of the previous section.",
        List.of(SATURATED_RATE, NETWORK.at("1 session")));
  }

  private static SectionLayout recorded() {
    return new SectionLayout(
        "A check with recorded orders",
        """
        This repeats the saturated rate with the orders of `--orders`, to show whether the generated orders give the same result.
        """,
        List.of(SATURATED_RATE));
  }

  private static SectionLayout forced() {
    return new SectionLayout(
        "With fsync",
        """
        Both systems fsync an order before they answer it. Hotpair runs with `hotpair.durability = forced`, and Aeron Cluster
        with file sync level 1. All nodes share one disk.
        """,
        List.of(P50, P90, P99, UNANSWERED, STALLED, WARM_UP));
  }

  private static SectionLayout traders() {
    return new SectionLayout(
        "A thousand traders",
        """
        The users of one [gateway](gateway.md) take turns to send generated orders, each on a TCP connection of its own. The
        second column has one user at the same total rate. All timeouts are the defaults, and the heaps start at 1 GiB. Each run
        ends with a SIGKILL of the primary. False suspicions count from the launch, so they include the logins.
        """,
        List.of(
            P50,
            P99,
            Row.of("Shared memory that the primary reserves, MiB", "node's shared memory MiB"),
            Row.count("False suspicions", "false suspicions"),
            Row.millis("Gap between answers after the kill, ms", "gap µs"),
            Row.millis("Longest latency around the kill, ms", "longest wait around the kill µs"),
            UNANSWERED,
            WARM_UP));
  }

  private static SectionLayout replay() {
    return new SectionLayout(
        "Replay",
        """
        A cluster journals the headline workload, and `hotpair journal replay` then replays it three times. Each replay
        has a new JVM, so its rate includes compilation.
        """,
        List.of(REPLAY_RATE));
  }

  private static SectionLayout throughput() {
    return new SectionLayout(
        "Throughput",
        """
        The benchmark searches for the highest rate of the headline workload at which the system keeps up, and at which p99 latency
        stays below 20 ms for the client and the subscriber. The result is within `--precision` percent of the limit.
        Aeron Cluster is left out, because on shared cores its p99 can be near that bound at any rate.
        """,
        List.of(
            HIGHEST_RATE,
            Row.count("Latency p50 at that rate, µs", "p50 µs"),
            Row.count("Latency p99 at that rate, µs", "p99 µs")));
  }

  private static SectionLayout cold() {
    return new SectionLayout(
        "Cold start",
        """
        The headline workload starts as soon as the new cluster accepts a session. Only the client has been warmed up.
        """,
        List.of(LAUNCH, P50, P90, P99, UNANSWERED));
  }

  private static SectionLayout burst() {
    return new SectionLayout(
        "Bursts",
        """
        The cluster warms itself up, stays idle, and then receives its first orders. Later, the benchmark kills the primary. It compares
        the first second of the burst, and the first second after the failover gap, with the steady state of the same processes.
        """,
        List.of(
            Row.of("First second, p50, µs", "first second p50 µs"),
            Row.of("Steady state, p50, µs", "steady p50 µs"),
            FIRST_P99,
            STEADY_P99,
            Row.count("False suspicions", "false suspicions"),
            Row.count("Nodes' compiler time in the first two seconds, ms", "nodes JIT ms"),
            Row.count("Client's compiler time in the first two seconds, ms", "client JIT ms"),
            UNANSWERED,
            GAP));
  }

  private static SectionLayout idle() {
    return new SectionLayout(
        "An idle cluster",
        "Two warm nodes and their watchdog have a connected client, but no load.",
        List.of(Row.of("CPU time, % of one core", "idle CPU % of a core"), MEMORY));
  }

  private static SectionLayout setups() {
    return new SectionLayout(
        "Channels, keys and embedding",
        """
        The load is puts to the sample key-value service. The first three columns have a remote client. The third column adds a
        [key](operate/security.md) to multicast. In the last column, the load comes from [inside the primary's process](develop/embed.md#submit-operations-in-process).
        A few runs show the size of the latency, but cannot rank the columns by it.
        """,
        List.of(
            P50,
            P90,
            P99,
            Row.of("CPU time of nodes and client per 100,000 operations, ms", "all CPU ms/100k"),
            NETWORK,
            UNANSWERED,
            RUN_QUEUE,
            WARM_UP));
  }

  private static SectionLayout killed() {
    return new SectionLayout(
        "The primary is killed",
        """
        The benchmark sends SIGKILL to the primary, or to Aeron Cluster's leader, under the headline workload. It then restarts the node.
        Aeron Cluster's leader timeout is reduced from 10 s to `--peer-timeout-ms`, and its [other timeouts](../benchmarks/README.md#aeron-clusters-timeouts) with it. Its restart includes a wait of
        10 s for the mark files of the killed process. With so short a timeout, a follower can fail to join the new leader's log in time,
        which extends the gap by seconds. The gap is the longest time between two answers. The steps start at the kill, so their sum can differ from it.
        """,
        FAILOVER);
  }

  private static SectionLayout stopped() {
    return new SectionLayout(
        "The primary is stopped",
        """
        The benchmark freezes the primary or the leader with SIGSTOP, as if its host had hung, and resumes it after the failover. Both systems
        must wait for a timeout. Aeron Cluster's is reduced as above. Hotpair's [adapts](operate/tuning.md#the-failure-detection-timeout) to the heartbeats, and
        each fault follows at least 7 s of calm. After a start, the gap is 100 ms or more, as the [fault matrix](#faults) shows.
        """,
        FAILOVER);
  }

  private static SectionLayout faults() {
    return new SectionLayout(
        "Faults",
        """
        The [fault matrix](evaluate/drill.md#the-fault-matrix) injects each fault while two clients send operations. A fault passes if no operation
        was lost, repeated or answered wrongly, the history is linearizable, and the cluster became fully redundant again. The gap is the
        longest time without an answer. It includes the whole outage if the fault leaves no cluster that may serve. With `--chain`, many
        faults hit the same cluster in turn, so earlier faults can lengthen its adaptive failure-detection timeout.
        """,
        List.of());
  }
}
