package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.process.ServiceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Validates settings with the code that reads them when a process starts. */
final class SettingsChecks {
  static final String CHECK = "settings";

  private SettingsChecks() {}

  /** Checks each given value by itself, so that one run reports all invalid values. */
  static List<Finding> values(Settings settings) {
    List<Finding> findings = new ArrayList<>();
    settings.warnings().forEach(text -> findings.add(Finding.warn(CHECK, text)));
    for (Setting setting : Setting.values()) {
      if (setting.hasEffect() && settings.isGiven(setting)) {
        try {
          settings.toBuilder().set(setting, settings.get(setting));
          findings.add(Finding.ok(CHECK, setting.key() + " = " + settings.get(setting)));
        } catch (SettingsException e) {
          findings.add(Finding.fail(CHECK, e.getMessage()));
        }
      }
    }
    return findings;
  }

  /** Returns the derived values, or throws what the process would throw when it starts. */
  static Finding inEffect(Setup setup) {
    Settings settings = setup.settings();
    Host host = Host.of(settings);
    host.driver().validate(setup.role() == Setup.Role.REPLICA);
    String text = "This host is " + setup.hosts().name(setup.address()) + ". In effect: ";
    text += setup.topology() + ", datagrams of " + setup.mtu() + " bytes";
    if (setup.role() == Setup.Role.REPLICA) {
      ReplicaSettings replica = new ReplicaSettings(settings, host);
      ServiceKind.of(settings);
      text += ", a heartbeat every " + Finding.millis(replica.heartbeatIntervalNs);
      text += ", idle strategy " + host.threads().idle().name().toLowerCase(Locale.ROOT);
      text += ", " + replica.pipeline.ringSize() + " ring slots";
    }
    if (setup.role() == Setup.Role.WATCHDOG
        || setup.hosts().watchdogs().equals(List.of(setup.address()))) {
      WatchdogSettings.read(settings);
    }
    return Finding.ok(CHECK, text + ".");
  }
}
