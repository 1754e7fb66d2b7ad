package io.hotpair.engine.harness;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.harness.lab.NetworkLab;
import io.hotpair.engine.internal.host.TopologySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * What processes run on: this host's loopback, or each one, and the client, on a host of its own in
 * a {@link NetworkLab}, which is called as the process is. Whoever starts them otherwise overrides
 * what differs.
 */
public interface Testbed extends AutoCloseable {
  /** What the client's host is called. */
  String CLIENT = "client";

  /** All on this host as it is. */
  Testbed LOOPBACK = new Testbed() {};

  /** The hosts of a lab, which is closed with this. */
  static Testbed in(NetworkLab lab) {
    return new Testbed() {
      @Override
      public NetworkLab lab() {
        return lab;
      }
    };
  }

  /** The hosts that a lab needs for a pair. */
  static List<String> hostsOf(Settings pair) {
    return hostsOf(
        pair, TopologySettings.nodesOf(pair).keySet().stream().map(Site::nameOf).toList());
  }

  /** The same where nodes run in processes of these names. */
  static List<String> hostsOf(Settings settings, List<String> carriers) {
    List<String> hosts = new ArrayList<>(Site.watchdogsOf(settings));
    hosts.addAll(carriers);
    hosts.add(CLIENT);
    return hosts;
  }

  /** Null on loopback. */
  default NetworkLab lab() {
    return null;
  }

  /** The settings of a pair's process on its host. */
  default Settings adapt(String process, Settings settings) {
    if (lab() == null) {
      return settings;
    }
    String nodes =
        TopologySettings.nodesOf(settings).keySet().stream()
            .map(id -> id + "=" + address(Site.nameOf(id)))
            .collect(Collectors.joining(","));
    return settings
        .with(Setting.NODES, nodes)
        .with(Setting.WATCHDOGS, watchdogs(settings))
        .with(Setting.INTERFACE, address(process));
  }

  /** Where others reach a process: an IPv4 address. */
  default String address(String process) {
    return lab() == null ? "127.0.0.1" : lab().address(process);
  }

  /** The watchdogs' addresses, as {@code hotpair.watchdogs} has them. */
  default String watchdogs(Settings settings) {
    return Site.watchdogsOf(settings).stream().map(this::address).collect(Collectors.joining(", "));
  }

  /** What comes before a process's command line. */
  default List<String> prefix(String process) {
    return lab() == null ? List.of() : lab().prefix(process);
  }

  /** Its command line, by what Hotpair is told. */
  default List<String> command(String process, List<String> arguments) {
    List<String> command = new ArrayList<>(prefix(process));
    command.addAll(JavaCommand.of(List.of(), JavaCommand.MAIN_CLASS, arguments));
    return command;
  }

  /** Moves the calling thread, and those that it starts, to the client's host for good. */
  default void enterClient() {
    if (lab() != null) {
      lab().enter(CLIENT);
    }
  }

  @Override
  default void close() {
    CloseHelper.close(lab());
  }
}
