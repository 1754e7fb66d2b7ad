package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.AeronClusterSystem;
import io.hotpair.benchmarks.system.AeronClusterTuning;
import io.hotpair.benchmarks.system.AeronClusterTuning.Idle;
import io.hotpair.benchmarks.system.AeronClusterTuning.Threads;
import io.hotpair.benchmarks.system.CorePlacement;
import io.hotpair.benchmarks.system.Cores;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.config.DurabilityMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.transport.channel.DriverSettings;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Gives each system the fastest setup that the cores allow. Its busy threads spin on cores of their
 * own if every node has a further core for its other threads. The user's settings take precedence.
 */
record Setups(Job job) {
  ServiceKind service() {
    return ServiceKind.of(given());
  }

  private Settings given() {
    return HotpairSystem.of(Workload.ORDERS, CorePlacement.ANY, job.settings()).pair();
  }

  /**
   * Returns a cluster with a name and a multicast group of its own, so that no other cluster on the
   * network receives its traffic.
   */
  HotpairSystem hotpair(String channel) {
    SecureRandom random = new SecureRandom();
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put(Setting.CLUSTER.key(), "bench-" + Integer.toHexString(random.nextInt()));
    settings.put(
        Setting.MULTICAST_GROUP.key(),
        "239.195." + random.nextInt(256) + "." + (1 + 2 * random.nextInt(127)));
    settings.put(Setting.CHANNEL.key(), channel);
    settings.put(Setting.MTU.key(), Integer.toString(mtu()));
    settings.put(Setting.IDLE.key(), canHotpairSpin() ? "spin" : "wait");
    settings.put(Setting.WATCHDOG_IDLE.key(), cores(Role.THIRD).haveRoomFor(1) ? "spin" : "wait");
    if (!job.isComparison()) {
      // The benchmarks' full warm-up would create further instances of the user's service.
      settings.put(Setting.WARM_UP.key(), "auto");
    }
    settings.putAll(job.settings());
    return HotpairSystem.of(Workload.ORDERS, CorePlacement.ANY, settings);
  }

  boolean canHotpairSpin() {
    return fewest(Role.NODE_0, Role.NODE_1).haveRoomFor(hotpairThreads());
  }

  int hotpairThreads() {
    return HotpairSystem.dutyThreadsOf(given());
  }

  AeronClusterSystem peer(long timeoutMs) {
    Idle best = canPeerSpin() ? Idle.SPIN : Idle.YIELD;
    boolean isFsyncing =
        given().getEnum(Setting.DURABILITY, DurabilityMode.class) == DurabilityMode.FORCED;
    var tuning =
        new AeronClusterTuning(
            Objects.requireNonNullElse(job.peerIdle(), best),
            peerThreads(),
            isFsyncing,
            AeronClusterTuning.Log.MULTI_DESTINATION_CAST);
    return new AeronClusterSystem(
        Workload.ORDERS, timeoutMs, tuning, mtu(), CorePlacement.ANY, false);
  }

  boolean canPeerSpin() {
    return peerCores().haveRoomFor(peerThreads().count());
  }

  Threads peerThreads() {
    Threads best =
        Stream.of(Threads.DEDICATED, Threads.SHARED, Threads.INVOKER)
            .filter(threads -> peerCores().haveRoomFor(threads.count()))
            .findFirst()
            .orElse(Threads.INVOKER);
    return Objects.requireNonNullElse(job.peerThreads(), best);
  }

  private Cores peerCores() {
    return fewest(Role.NODE_0, Role.NODE_1, Role.THIRD);
  }

  private Cores fewest(Role... roles) {
    return Stream.of(roles)
        .map(this::cores)
        .min(Comparator.comparingInt(Cores::count))
        .orElseThrow();
  }

  private Cores cores(Role role) {
    return job.host(role).cores();
  }

  private int mtu() {
    return given().isGiven(Setting.MTU) ? given().getInt(Setting.MTU) : DriverSettings.MTU_LENGTH;
  }
}
