package io.hotpair.gateway;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.gateway.access.FileContent;
import io.hotpair.gateway.access.GatewayFiles;
import io.hotpair.gateway.access.Reloader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides which changed settings apply to a running gateway, and reads the files they name. */
final class LiveSettings {
  private static final List<Setting> FILES =
      List.of(
          Setting.GATEWAY_PASSWORDS,
          Setting.GATEWAY_KEYSTORE,
          Setting.GATEWAY_KEYSTORE_PASSWORD_FILE,
          Setting.GATEWAY_CLIENT_CA);

  private final Settings started;
  private final Map<String, List<String>> repeatedAtLaunch;
  private final Map<String, UserTarget> usersAtLaunch;
  private final GatewayFiles reader = new GatewayFiles();

  LiveSettings(Settings started) {
    // Only a running gateway may be without users.
    usersAtLaunch = GatewayConfig.users(started);
    this.started = started.inEffect();
    repeatedAtLaunch = started.repeatedKeys();
  }

  Reloader.Reading<GatewayConfig> read(Settings newest) {
    Settings given = newest.inEffect();
    Settings kept = given;
    List<String> needRestart = new ArrayList<>();
    for (Setting setting : Setting.values()) {
      if (!given.get(setting).equals(started.get(setting)) && !isLive(setting, given)) {
        needRestart.add(setting.key());
        kept = kept.with(setting, started.get(setting));
      }
    }
    Settings settings = kept;
    Map<Setting, FileContent> files = new EnumMap<>(Setting.class);
    for (Setting setting : FILES) {
      if (!settings.get(setting).isEmpty()) {
        Path path = Path.of(settings.get(setting));
        boolean isSecret = setting == Setting.GATEWAY_KEYSTORE_PASSWORD_FILE;
        files.put(
            setting,
            isSecret ? reader.readSecret(setting.key(), path) : reader.read(setting.key(), path));
      }
    }
    List<String> values = Stream.of(Setting.values()).map(given::get).toList();
    return new Reloader.Reading<>(
        List.of(values, given.isGiven(Setting.GATEWAY_USERS), newest.repeatedKeys(), files),
        () -> {
          newest.repeatedKeys().forEach(this::requireAsAtLaunch);
          GatewayConfig config =
              GatewayConfig.of(settings, files, needRestart, newest.repeatedKeys().keySet());
          config.users().values().forEach(target -> requirePossible(target, settings));
          return config;
        });
  }

  /**
   * A second list of users would disconnect those of the first, and a removal from the first would
   * have no effect. Lines that the launch has accepted must not block other changes.
   */
  private void requireAsAtLaunch(String key, List<String> values) {
    if (!values.equals(repeatedAtLaunch.get(key))) {
      throw new SettingsException(
          "the settings file sets " + key + " more than once. Merge these lines into one.");
    }
  }

  /**
   * Stray text after a stream's name would change the user's target, and so disconnect the user.
   */
  private void requirePossible(UserTarget target, Settings settings) {
    if (target.isImpossibleStream() && !usersAtLaunch.containsValue(target)) {
      throw settings.refuse(
          Setting.GATEWAY_USERS,
          "'" + target.value() + "' is not a stream's name. Use a-z, then a-z, 0-9, . and -");
    }
  }

  private boolean isLive(Setting setting, Settings given) {
    return switch (setting) {
      case GATEWAY_USERS,
          GATEWAY_RATE_MAX,
          GATEWAY_RATE_MAX_USERS,
          GATEWAY_QUERY_USERS,
          GATEWAY_CONNECTIONS_MAX ->
          true;
      case GATEWAY_PASSWORDS, GATEWAY_KEYSTORE, GATEWAY_CLIENT_CA -> staysOn(setting, given);
      case GATEWAY_KEYSTORE_PASSWORD_FILE -> staysOn(Setting.GATEWAY_KEYSTORE, given);
      default -> false;
    };
  }

  /**
   * A lost line must not turn a protection off. Turning one on would leave the existing connections
   * without it.
   */
  private boolean staysOn(Setting setting, Settings given) {
    return !started.get(setting).isEmpty() && !given.get(setting).isEmpty();
  }
}
