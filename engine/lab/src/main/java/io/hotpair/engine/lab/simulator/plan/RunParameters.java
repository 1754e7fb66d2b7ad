package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.internal.adapter.AdapterSettings;
import io.hotpair.engine.internal.adapter.RegistrationTimings;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.PeerTimeouts;
import io.hotpair.engine.kernel.node.membership.Probation;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.ports.FsyncSettings;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The randomly chosen parameters of one run: its faults and their rates, its network and its load.
 */
public final class RunParameters {
  public static final int MAX_CLIENTS = 1024;
  public static final long TAKEOVER_TIMEOUT_NS = 60_000_000;
  public static final String CLUSTER_NAME = "simulated";
  public static final long CLUSTER_ID = 0x51;

  /** A duration that is longer than any run. */
  public static final long FOREVER_NS = 3_600_000_000_000L;

  /**
   * How long a process that has no cluster id yet listens for a second cluster with the same name.
   */
  public static final long DISCOVERY_NS = 4_000_000;

  private static final long MS = 1_000_000;
  private static final long HEARTBEAT_NS = 2 * MS;

  /**
   * The faults that occur at random in a long-life or recovery run. Restarts are not among them,
   * because {@link io.hotpair.engine.lab.simulator.scripts.LongLife} causes the restarts itself.
   */
  private static final Set<Fault> SCRIPTED_RUN_FAULTS =
      Set.of(
          Fault.SNAPSHOT,
          Fault.REPEAT,
          Fault.CLOCK_JUMP,
          Fault.TIMER_MOVE,
          Fault.SHORT_RETENTION,
          Fault.IDLE,
          Fault.SLOW_RESTORE,
          Fault.STRAY_COMMAND,
          Fault.REJECTED_OPERATION);

  private static final long LONGEST_STUCK_NS = 300 * MS;

  private final int nodes;
  private final Sites sites;
  private final int clients;
  private final Durability durability;

  /** The one node with mapped durability among nodes with forced durability, or -1. */
  private final int mappedId;

  private final Map<Fault, Long> meanIntervalNs = new EnumMap<>(Fault.class);
  private final long safetyNs;
  private final long stepNs;
  private final Links links;
  private final long thinkNs;
  private final long meanDownNs;
  private final long meanFaultNs;
  private final long sessionTimeoutNs;
  private final long writeBackNs;
  private final long progressTimeoutNs;
  private final long ackHoldNs;
  private final long secondAnswerNs;
  private final StorageParameters storage;
  private final Deployment deployment;
  private final Sizes sizes;
  private final Intervals intervals;
  private final boolean hasOldJournal;

  /**
   * The latency of messages, and how often a message is lost, duplicated or delayed by
   * retransmission.
   */
  public record Links(
      long leastLatencyNs,
      long moreLatencyNs,
      double lossRate,
      double repeatRate,
      double repairRate,
      long repairNs) {}

  /** Asks for a high load and frequent faults. If the durability is null, the seed chooses it. */
  public record Stress(Durability durability) {}

  public RunParameters(
      SimulationOptions options,
      boolean isWireMixed,
      boolean isLinked,
      Stress stress,
      Predicate<InjectedBug> isInjected,
      SimRandom random) {
    nodes = options.allNodes();
    sites = options.kind().hasSites() ? sitesOf(options) : Sites.NONE;
    boolean isLong = options.kind() == RunKind.LONG_LIFE;
    // These kinds wait for joining replicas under load.
    boolean isScripted = isLong || options.kind().isLossy();
    Set<Fault> allowed = new HashSet<>(options.faults());
    if (isScripted) {
      allowed.retainAll(SCRIPTED_RUN_FAULTS);
    }
    if (options.kind() == RunKind.PERMANENT) {
      // These would stop the core too, or make a healthy primary refuse its client.
      allowed.removeAll(Set.of(Fault.SKIPPED_OPERATION, Fault.LOW_DISK, Fault.CLIENT_LIMIT));
    }
    clients = 1 + random.below(3);
    boolean isFocused = stress != null && !isScripted;
    Durability drawn = random.oneOf(Durability.values());
    durability = stress == null || stress.durability() == null ? drawn : stress.durability();
    double share = isFocused ? 1 : random.between(0.1, 0.7);
    // A switch begins only in a calm moment.
    long frequencyNs =
        random.scaled(25 * MS, isFocused ? 80 * MS : 250 * MS) * (sites.exist() ? 6 : 1);
    for (Fault fault :
        EnumSet.complementOf(
            EnumSet.of(
                Fault.MIXED_WIRE,
                Fault.FAULTY_SNAPSHOTS,
                Fault.PAUSE,
                Fault.SHUTDOWN,
                Fault.SPLIT_BATCH))) {
      draw(
          fault,
          allowed,
          isLong && fault == Fault.SNAPSHOT ? 1 : shareOf(fault, share),
          frequencyNs,
          random);
    }
    safetyNs = random.between(300 * MS, 1_000 * MS);
    stepNs = random.scaled(isScripted ? MS / 2 : MS / 5, MS);
    links =
        new Links(
            random.scaled(MS / 20, MS / 2),
            random.scaled(MS / 20, MS),
            has(Fault.LOSS) ? random.between(0.0005, 0.05) : 0,
            has(Fault.REPEAT) ? random.between(0.0005, 0.02) : 0,
            random.between(0, 0.02),
            random.scaled(MS, 20 * MS));
    // A higher focused load would outrun a joining replica, which has a ring of only 64 slots.
    thinkNs =
        isFocused
            ? random.scaled(2 * MS, 4 * MS)
            : random.scaled(isScripted ? 5 * MS : MS / 2, 20 * MS);
    meanDownNs = random.scaled(2 * MS, isScripted || isFocused ? 20 * MS : 150 * MS);
    meanFaultNs = random.scaled(5 * MS, 150 * MS);
    boolean isExpiring =
        (isLong || random.happens(0.2)) && !isInjected.test(InjectedBug.NEVER_EXPIRE_SESSIONS);
    long timeoutNs = random.scaled(200 * MS, isLong ? 400 * MS : 2_000 * MS);
    sessionTimeoutNs = isExpiring ? timeoutNs : FOREVER_NS;
    writeBackNs = random.scaled(5 * MS, 1_000 * MS);
    // Without a progress timeout, a hung member blocks commits for as long as it hangs.
    boolean isProgressWatched =
        (options.kind() == RunKind.PERMANENT || random.happens(0.7))
            && !isInjected.test(InjectedBug.TRUST_HEARTBEATS_WITHOUT_PROGRESS);
    long stuckNs = random.scaled(60 * MS, LONGEST_STUCK_NS);
    progressTimeoutNs = isProgressWatched ? stuckNs : 0;
    ackHoldNs = random.happens(0.5) ? random.scaled(MS / 10, 5 * MS) : 0;
    Deployment owners = Deployment.draw(has(Fault.SECOND_PROCESS), isLinked, random.split());
    deployment = isScripted || isFocused ? Deployment.USUAL : owners;
    boolean leaksNames = isScripted || has(Fault.API_MISUSE);
    Sizes drawnSizes = Sizes.draw(isScripted, isLinked, leaksNames, random.split());
    if (isLong && options.userService().isPresent()) {
      drawnSizes = drawnSizes.withProductionTransfers();
    }
    sizes = stress == null ? drawnSizes : Sizes.USUAL;
    StorageParameters drawnStorage =
        StorageParameters.draw(
            has(Fault.SHORT_RETENTION), sizes.configuration().digestInterval(), random.split());
    storage = isScripted ? drawnStorage.fetchableWith(sizes.capacities()) : drawnStorage;
    secondAnswerNs = random.happens(0.8) ? random.scaled(MS, 15 * MS) : 0;

    if (isWireMixed) {
      draw(Fault.MIXED_WIRE, allowed, 1, 40 * MS, random);
    }
    draw(Fault.FAULTY_SNAPSHOTS, allowed, isFocused ? 0 : 0.15, frequencyNs, random);
    draw(Fault.PAUSE, allowed, isFocused ? 0 : share, frequencyNs / 4, random);
    draw(Fault.SHUTDOWN, allowed, share, frequencyNs, random);
    draw(Fault.SPLIT_BATCH, allowed, isFocused ? 0 : 0.7, frequencyNs / 2, random);
    boolean isMixed =
        isInjected.test(InjectedBug.OVERLAP_FSYNCS_WITH_A_MAPPED_STANDBY)
            || (stress == null && durability == Durability.FORCED && random.happens(0.3));
    mappedId = isMixed ? random.below(nodes) : -1;
    intervals = stress == null ? Intervals.draw(random) : Intervals.USUAL;
    hasOldJournal = stress == null && has(Fault.CRASH_INSIDE) && random.happens(0.5);
  }

  /** Returns whether an earlier release creates the cluster, and then crashes. */
  public boolean hasOldJournal() {
    return hasOldJournal;
  }

  /** The last two nodes and the last watchdog are in the second site. */
  private static Sites sitesOf(SimulationOptions options) {
    long east = (1L << options.nodes()) - 1;
    int last = options.allWatchdogs() - 1;
    for (int turn = 0; turn < last; turn++) {
      east |= 1L << ProcessIds.watchdog(turn);
    }
    long west = 3L << options.nodes() | 1L << ProcessIds.watchdog(last);
    return new Sites(List.of(new Site("east", east), new Site("west", west)));
  }

  /**
   * Every real cluster prunes its logs, closes sessions and meets back pressure, so most runs
   * should.
   */
  private static double shareOf(Fault fault, double share) {
    return switch (fault) {
      case SHORT_RETENTION, CLIENT_CLOSE, BACK_PRESSURE -> Math.max(share, 0.6);
      default -> share;
    };
  }

  private void draw(
      Fault fault, Set<Fault> allowed, double share, long frequencyNs, SimRandom random) {
    boolean isChosen = random.happens(share);
    long meanNs = random.scaled(frequencyNs / 3, frequencyNs * 3);
    if (isChosen && allowed.contains(fault)) {
      meanIntervalNs.put(fault, meanNs);
    }
  }

  public boolean has(Fault fault) {
    return meanIntervalNs.containsKey(fault);
  }

  public Set<Fault> faults() {
    return meanIntervalNs.keySet();
  }

  public long meanIntervalNs(Fault fault) {
    return meanIntervalNs.get(fault);
  }

  public PipelineSettings pipelineSettings(
      Durability mode, ClusterConfiguration configuration, int maxClients, Capacities capacities) {
    Sizes.Pipeline drawn = sizes.pipeline();
    return new PipelineSettings(
        drawn.ringSize(),
        drawn.pendingBytes(),
        configuration,
        maxClients,
        sessionTimeoutNs,
        mode,
        new FsyncSettings(
            2 * writeBackNs, 0, 0, progressTimeoutNs == 0 ? LONGEST_STUCK_NS : progressTimeoutNs),
        new PipelineSettings.Waits(
            drawn.sendPatienceNs(), ackHoldNs, secondAnswerNs, drawn.turnNs(), drawn.backlogNs()),
        capacities);
  }

  public Sizes sizes() {
    return sizes;
  }

  public Deployment deployment() {
    return deployment;
  }

  public ProtocolSettings protocolSettings() {
    return new ProtocolSettings(
        intervals.requestNs(),
        intervals.askNs(),
        new PeerTimeouts(60 * MS, 10 * MS),
        sizes.pipeline().admitLag(),
        intervals.settleNs(),
        intervals.watchdogSilenceNs(),
        new Probation.Limits(400 * MS, 8 * MS));
  }

  public AdapterSettings adapterSettings() {
    return new AdapterSettings(
        CLUSTER_NAME,
        IntStream.range(0, nodes).boxed().toList(),
        HEARTBEAT_NS,
        new RegistrationTimings(intervals.registrationRetryNs(), 10 * MS, 15 * MS, DISCOVERY_NS));
  }

  public WatchdogTimings watchdogTimings() {
    return new WatchdogTimings()
        .heartbeatIntervalNs(HEARTBEAT_NS)
        .ownStallNs(5 * MS)
        .patienceFloorNs(10 * MS)
        .patienceCeilingNs(40 * MS)
        .patienceWindowNs(500 * MS)
        .learningNs(40 * MS)
        .settlingNs(0)
        .startPatienceNs(100 * MS)
        .penaltyDecayNs(200 * MS)
        .progressTimeoutNs(progressTimeoutNs)
        .tellIntervalNs(intervals.tellNs())
        .keepAliveIntervalNs(15 * MS)
        .noteIntervalNs(intervals.noteNs())
        .takeoverPatienceNs(TAKEOVER_TIMEOUT_NS);
  }

  public int nodes() {
    return nodes;
  }

  public Sites sites() {
    return sites;
  }

  public int clients() {
    return clients;
  }

  /** Returns the mode of a node, unless each launch draws its own. */
  public Durability durability(int nodeId) {
    return nodeId == mappedId ? Durability.MAPPED : durability;
  }

  public StorageParameters storage() {
    return storage;
  }

  public long safetyNs() {
    return safetyNs;
  }

  public long stepNs() {
    return stepNs;
  }

  public Links links() {
    return links;
  }

  public long thinkNs() {
    return thinkNs;
  }

  public long meanDownNs() {
    return meanDownNs;
  }

  public long meanFaultNs() {
    return meanFaultNs;
  }

  public long sessionTimeoutNs() {
    return sessionTimeoutNs;
  }

  public long writeBackNs() {
    return writeBackNs;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d nodes, %d clients, %s, %s, faults %s, safety phase %d ms, steps of %d us, latency %d + %d"
            + " us, loss %.3f, faults last %d ms, down for %d ms, an operation every %.1f ms%s, %s, %s",
        nodes,
        clients,
        mappedId < 0 ? durability : durability + " except node " + mappedId,
        deployment,
        meanIntervalNs.keySet(),
        safetyNs / MS,
        stepNs / 1000,
        links.leastLatencyNs() / 1000,
        links.moreLatencyNs() / 1000,
        links.lossRate(),
        meanFaultNs / MS,
        meanDownNs / MS,
        thinkNs / 1e6,
        sessionTimeoutNs < 10_000 * MS
            ? ", sessions time out after " + sessionTimeoutNs / MS + " ms"
            : "",
        sizes,
        intervals);
  }
}
