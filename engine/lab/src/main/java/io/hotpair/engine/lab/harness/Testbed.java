package io.hotpair.engine.lab.harness;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * The network on which the processes of a local deployment run. This is either the loopback
 * interface or a {@link NetworkLab}. In a {@code NetworkLab}, each process runs on its own
 * simulated host, which is named after the process. The client has its own host too. Override the
 * default methods to start processes in another way.
 */
public interface Testbed extends AutoCloseable {
  /** The name of the client's host. */
  String CLIENT = "client";

  /** Runs all processes on this host's loopback interface. */
  Testbed LOOPBACK = new Testbed() {};

  /**
   * Returns a testbed that runs processes on the simulated hosts of the given network. Closing the
   * testbed closes that network.
   */
  static Testbed in(NetworkLab lab) {
    return new Testbed() {
      @Override
      public NetworkLab lab() {
        return lab;
      }
    };
  }

  /**
   * Returns the names of the simulated hosts that a standalone cluster needs in a {@link
   * NetworkLab}.
   */
  static List<String> hostsOf(Settings pair) {
    return hostsOf(
        pair, TopologySettings.nodesOf(pair).keySet().stream().map(Site::nameOf).toList());
  }

  /**
   * Returns the names of the simulated hosts that a deployment needs in a {@link NetworkLab}.
   *
   * @param carriers the names of the processes that run nodes
   */
  static List<String> hostsOf(Settings settings, List<String> carriers) {
    List<String> hosts = new ArrayList<>(Site.watchdogsOf(settings));
    hosts.addAll(carriers);
    hosts.add(CLIENT);
    return hosts;
  }

  /** Returns the simulated network, or null if this testbed uses the loopback interface. */
  default NetworkLab lab() {
    return null;
  }

  /** Adjusts the addresses in a process's settings to this testbed. */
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

  /** Returns the IPv4 address at which a process is reachable. */
  default String address(String process) {
    return lab() == null ? "127.0.0.1" : lab().address(process);
  }

  /** Returns the watchdogs' addresses in the format of {@code hotpair.watchdogs}. */
  default String watchdogs(Settings settings) {
    return Site.watchdogsOf(settings).stream().map(this::address).collect(Collectors.joining(", "));
  }

  /** Returns the arguments to prepend to a process's command line. */
  default List<String> prefix(String process) {
    return lab() == null ? List.of() : lab().prefix(process);
  }

  /**
   * Returns the full command line that runs Hotpair with the given arguments on a process's host.
   */
  default List<String> command(String process, List<String> arguments) {
    List<String> command = new ArrayList<>(prefix(process));
    command.addAll(JavaCommand.of(List.of(), JavaCommand.MAIN_CLASS, arguments));
    return command;
  }

  /**
   * Permanently moves the calling thread to the client's host. Any thread that the calling thread
   * starts afterwards runs on that host too.
   */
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
