package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.network.HostFaults;
import io.hotpair.engine.lab.harness.network.LinkState;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One injection of a network fault. Not thread-safe. */
final class NetworkFault {
  /** Less than a record and its header need, so that batching cannot make the load fit. */
  private static final long THROTTLED_BYTES_PER_OPERATION = 24;

  private static final long FLAP_CUT_MS = 500;

  /** Leaves a removed standby enough time to rejoin before the next cut. */
  private static final long FLAP_PERIOD_MS = 3_000;

  private final Fault fault;
  private final List<String> names;
  private final NetworkLab lab;
  private final HostFaults hosts;

  /** Prepares the fault for the hosts that currently have its target roles. */
  NetworkFault(Fault fault, List<String> names, NetworkLab lab) {
    this.fault = fault;
    this.names = names;
    this.lab = lab;
    hosts = new HostFaults(lab);
  }

  /** Starts the fault, for a load with the given number of operations per second. */
  void start(long rate) {
    switch (fault.action()) {
      case CUT, FLAP -> set(LinkState.CUT);
      case LOSS -> set(LinkState.LOSSY);
      case DELAY -> set(LinkState.SLOW);
      case DUPLICATE -> set(LinkState.DUPLICATING);
      case REORDER -> set(LinkState.REORDERING);
      case MTU -> set(LinkState.SMALL_MTU);
      case THROTTLE -> set(LinkState.throttled(rate * THROTTLED_BYTES_PER_OPERATION));
      case UNROUTE -> {
        // Multicast ignores the route to a host, so the switch drops it, as a router would.
        set(LinkState.CUT);
        hosts.unroute(this::isMeant);
      }
      case DOWN -> hosts.takeDown(names.get(0));
      case RECREATE -> hosts.removeInterface(names.get(0));
      // If both ends filtered their output, no packet would arrive to cause an ICMP error.
      case REJECT -> hosts.reject(this::isMeant, host -> names.indexOf(host) == 0);
      case KILL, STOP, STORM -> throw new IllegalStateException(fault + " is not a network fault");
    }
  }

  /** Returns how long the fault lasts. A flapping link is cut at least twice. */
  long lengthMs(long plannedMs) {
    return isFlapping() ? Math.max(plannedMs, FLAP_PERIOD_MS + FLAP_CUT_MS) : plannedMs;
  }

  /** Cuts or restores a flapping link. Call this regularly while the fault lasts. */
  void step(long elapsedNs) {
    if (isFlapping()) {
      boolean isCut = TimeUnit.NANOSECONDS.toMillis(elapsedNs) % FLAP_PERIOD_MS < FLAP_CUT_MS;
      set(isCut ? LinkState.CUT : LinkState.GOOD);
    }
  }

  void end() {
    hosts.repair();
    lab.heal();
  }

  private boolean isFlapping() {
    return fault.action() == Fault.Action.FLAP;
  }

  private void set(LinkState state) {
    lab.links(this::isMeant, state);
  }

  private boolean isMeant(String from, String to) {
    return switch (names.size()) {
      case 0 -> true;
      case 1 -> names.contains(from) || names.contains(to);
      default ->
          names.equals(List.of(from, to)) || (!fault.isOneWay() && names.equals(List.of(to, from)));
    };
  }
}
