package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.operator.console.ConsoleServer;
import io.hotpair.gateway.Addresses;
import io.hotpair.transport.channel.LocalAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A TCP port that the settings open for programs outside the cluster. */
record Listener(String purpose, Setting setting, InetSocketAddress address) {
  static List<Listener> of(Setup setup) {
    Map<Setting, String> purposes = new EnumMap<>(Setting.class);
    if (setup.role() != Setup.Role.CLIENT) {
      purposes.put(Setting.STATUS_LISTEN, "probes");
    }
    if (setup.hasGateway()) {
      purposes.put(Setting.GATEWAY_LISTEN, "gateway");
      purposes.put(Setting.GATEWAY_STATUS_LISTEN, "gateway probes");
    }
    Settings settings = setup.settings();
    return purposes.keySet().stream()
        .filter(setting -> !ConsoleServer.isOff(settings, setting))
        .map(each -> new Listener(purposes.get(each), each, Addresses.parse(settings, each)))
        .toList();
  }

  boolean isForOtherHosts() {
    return address.getPort() != 0 && !address.getAddress().isLoopbackAddress();
  }

  Finding check(Setup setup) {
    String where = "TCP " + Addresses.text(address);
    String remedy = " Change " + setting.key();
    if (!LocalAddresses.isOwn(address.getAddress().getHostAddress())) {
      return Finding.fail(purpose, where + " is not an address of this host." + remedy + ".");
    }
    if (setup.role() == Setup.Role.WATCHDOG
        && setup.topology().watchdogs().stream()
            .anyMatch(own -> own.getPort() == address.getPort())) {
      return Finding.fail(purpose, where + " is the watchdog's own port." + remedy + ".");
    }
    if (setting == Setting.STATUS_LISTEN && setup.isRunning()) {
      return Finding.skip(purpose, "A Hotpair process is running with this hotpair.dir.");
    }
    try (ServerSocketChannel socket = ServerSocketChannel.open()) {
      socket.bind(address);
      return Finding.ok(purpose, where + " is free.");
    } catch (IOException e) {
      String text = where + " cannot be opened (" + e.getMessage() + ")." + remedy;
      // A running gateway leaves no file by which the doctor could recognize it.
      return setting == Setting.STATUS_LISTEN
          ? Finding.fail(purpose, text + ".")
          : Finding.warn(purpose, text + ", unless the gateway is already running.");
    }
  }
}
