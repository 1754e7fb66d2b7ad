package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.kernel.node.membership.PeerTimeouts;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/** Judges the round trip to another host, and that host's clock. */
record Timing(Setup setup, InetAddress peer, Probe.Sample sample) {
  private static final long DRIFTED_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long GIGABIT_BYTES = 125_000_000;
  private static final int MAX_WINDOW = 8 << 20;
  private static final double WINDOW_MARGIN = 1.5;

  Finding roundTrip() {
    String check = "round trip";
    String text = "The fastest took " + Finding.millis(sample.roundTripNs()) + ".";
    Hosts hosts = setup.hosts();
    List<InetAddress> ends = List.of(setup.address(), peer);
    boolean isLocal = !hosts.areInTwoSites(SiteSettings.of(setup.settings()), ends);
    text +=
        isLocal
            ? ""
            : " That host is in the other site, so commits wait for it only during a switch.";
    long timeoutNs = setup.settings().getDuration(Setting.PATIENCE_FLOOR_US).toNanos();
    long admissionNs = ReplicaSettings.timeoutsOf(setup.settings()).silenceNs();
    if (isLocal && sample.roundTripNs() >= admissionNs && ends.stream().allMatch(hosts::hasNode)) {
      return Finding.fail(
          check,
          text
              + " The nodes cannot form a pair, because the admission timeout is "
              + Finding.millis(admissionNs)
              + ". Set hotpair.patience.floor.us to at least "
              + PeerTimeouts.ROUND_TRIPS_IN_FLOOR
                  * TimeUnit.NANOSECONDS.toMillis(sample.roundTripNs())
                  * 1000
              + " on every node and watchdog, or make one of the nodes an observer.");
    }
    if (isLocal
        && 2 * sample.roundTripNs() > timeoutNs
        && ends.stream().allMatch(end -> hosts.hasNode(end) || hosts.watchdogs().contains(end))) {
      return Finding.warn(
          check,
          text
              + " That is over half the failure-detection timeout. Raise hotpair.patience.floor.us.");
    }
    double inFlight =
        Math.min(MAX_WINDOW, WINDOW_MARGIN * sample.roundTripNs() / 1e9 * GIGABIT_BYTES);
    int window = BitUtil.findNextPositivePowerOfTwo((int) inFlight);
    if (window > setup.settings().getLong(Setting.TRANSFER_WINDOW_BYTES)
        && hosts.replicas().values().containsAll(ends)) {
      return Finding.warn(
          check,
          text
              + " To speed up snapshot transfers, set hotpair.transfer.window.bytes = "
              + window
              + ".");
    }
    return Finding.ok(check, text);
  }

  Finding clock() {
    long offsetNs = Math.abs(sample.aheadNs());
    String text =
        "The clock there is "
            + Finding.millis(offsetNs)
            + (sample.aheadNs() < 0 ? " behind." : " ahead.");
    long provenNs = offsetNs - sample.roundTripNs() / 2;
    if (provenNs <= DRIFTED_NS) {
      return Finding.ok("clock", text);
    }
    text += " Synchronize the clocks with NTP.";
    boolean areServers = setup.hosts().servers().containsAll(List.of(setup.address(), peer));
    return areServers && provenNs > HostClocks.AGREEING_NS
        ? Finding.fail("clock", text)
        : Finding.warn("clock", text);
  }
}
