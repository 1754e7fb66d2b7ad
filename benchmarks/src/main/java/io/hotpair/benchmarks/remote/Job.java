package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.AeronClusterTuning;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.process.loading.ServiceKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the client's host is to measure.
 *
 * @param hosts one host for each {@link Role}
 * @param settings the Hotpair settings that the user has given
 * @param input the file of orders or operations on the client's host, or empty to generate them
 * @param peerTimeoutMs Aeron Cluster's leader heartbeat timeout in the failovers
 */
public record Job(
    String command,
    List<NamedHost> hosts,
    Map<String, String> settings,
    String input,
    List<Part> parts,
    List<Long> rates,
    int runs,
    double warmUpSeconds,
    double seconds,
    long peerTimeoutMs,
    AeronClusterTuning.@Nullable Idle peerIdle,
    AeronClusterTuning.@Nullable Threads peerThreads) {
  /** The measurements. */
  public enum Part {
    LATENCY,
    SATURATION,
    KILL,
    HANG;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns whether the service is the order book, which Aeron Cluster can run too. */
  boolean isComparison() {
    String orderBook = ServiceKind.ORDERBOOK.name();
    return settings.getOrDefault(Setting.SERVICE.key(), orderBook).equals(orderBook);
  }

  String titleOf(Role role) {
    return role.title() + (role == Role.THIRD && isComparison() ? " or third node" : "");
  }

  NamedHost host(Role role) {
    return hosts.get(role.ordinal());
  }
}
