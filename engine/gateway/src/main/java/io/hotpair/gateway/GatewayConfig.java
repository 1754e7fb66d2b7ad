package io.hotpair.gateway;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.gateway.access.Access;
import io.hotpair.gateway.access.FileContent;
import io.hotpair.gateway.access.Passwords;
import io.hotpair.gateway.access.Reloader;
import io.hotpair.gateway.access.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings that can change while a gateway runs.
 *
 * @param rates the users' own rate limits, which replace the default
 * @param queryUsers the users who may query, with the target that their entries name
 */
record GatewayConfig(
    Map<String, UserTarget> users,
    int defaultRate,
    Map<String, Integer> rates,
    Map<String, Optional<UserTarget>> queryUsers,
    Access access,
    int maxConnections,
    @Nullable String warning)
    implements Reloader.Config {
  /**
   * Parses the settings and their files, or throws a {@link SettingsException}.
   *
   * @param needRestart the keys of the changed settings that do not apply yet
   * @param repeated the keys that the settings file sets more than once
   */
  static GatewayConfig of(
      Settings settings,
      Map<Setting, FileContent> files,
      List<String> needRestart,
      Set<String> repeated) {
    // An empty value removes the last user, whereas a missing line may be a truncated file.
    boolean isEmptied =
        settings.isGiven(Setting.GATEWAY_USERS) && settings.get(Setting.GATEWAY_USERS).isEmpty();
    Map<String, UserTarget> users = isEmptied ? Map.of() : users(settings);
    Map<String, Integer> rates = rateExceptions(settings);
    List<String> warnings = new ArrayList<>();
    if (!needRestart.isEmpty()) {
      warnings.add(
          "Restart the gateway to change "
              + String.join(", ", needRestart)
              + ". All other changes are in force.");
    }
    for (String key : repeated) {
      warnings.add("Only the last line that sets " + key + " counts. Merge its lines into one.");
    }
    warnOfUnknown(Setting.GATEWAY_RATE_MAX_USERS, rates.keySet(), users, warnings);
    Map<String, Optional<UserTarget>> queryUsers = queryUsers(settings);
    warnOfUnknown(Setting.GATEWAY_QUERY_USERS, queryUsers.keySet(), users, warnings);
    warnOfImpossible(Setting.GATEWAY_USERS, users.values().stream(), warnings);
    warnOfImpossible(
        Setting.GATEWAY_QUERY_USERS,
        queryUsers.values().stream().flatMap(Optional::stream),
        warnings);
    Tls tls = tls(settings, files);
    return new GatewayConfig(
        users,
        settings.getInt(Setting.GATEWAY_RATE_MAX),
        rates,
        queryUsers,
        new Access(passwords(files.get(Setting.GATEWAY_PASSWORDS)), tls),
        settings.getInt(Setting.GATEWAY_CONNECTIONS_MAX),
        warnings.isEmpty() ? null : String.join(" ", warnings));
  }

  /** Not an error, because a forgotten entry must not prevent the removal of its user. */
  private static void warnOfUnknown(
      Setting setting, Set<String> listed, Map<String, UserTarget> users, List<String> warnings) {
    List<String> unknown = listed.stream().filter(user -> !users.containsKey(user)).toList();
    if (!unknown.isEmpty()) {
      warnings.add(
          "Remove or correct the unknown users in "
              + setting.key()
              + ": "
              + String.join(", ", unknown)
              + ".");
    }
  }

  private static void warnOfImpossible(
      Setting setting, Stream<UserTarget> targets, List<String> warnings) {
    targets
        .filter(UserTarget::isImpossibleStream)
        .map(target ->
            setting.key()
                + " has '"
                + target.value()
                + "', which is not a stream's name. Is a comma missing?")
        .forEach(warnings::add);
  }

  /** Returns the address to listen on, or throws a {@link SettingsException}. */
  static InetSocketAddress address(Settings settings) {
    InetSocketAddress address = Addresses.parse(settings, Setting.GATEWAY_LISTEN);
    if (settings.get(Setting.GATEWAY_PASSWORDS).isEmpty()
        && settings.get(Setting.GATEWAY_CLIENT_CA).isEmpty()
        && !address.getAddress().isLoopbackAddress()) {
      throw settings.refuse(
          Setting.GATEWAY_LISTEN,
          "would let anyone act as any user. Set hotpair.gateway.passwords or"
              + " hotpair.gateway.client.ca, or listen on 127.0.0.1");
    }
    return address;
  }

  /** Returns why a login that the earlier settings admitted must end, or null if it may stay. */
  @Nullable Ending revocation(LoginRequest login, GatewayConfig earlier) {
    UserTarget target = users.get(login.user());
    String why;
    if (target == null) {
      why = "removed this user";
    } else if (!target.equals(earlier.users.get(login.user()))) {
      why = "given this user another session, stream or owner. Its stored position does not apply";
    } else if (!access.stillAdmits(login, earlier.access)) {
      why = "removed this user's password";
    } else {
      return null;
    }
    return new Ending(
        Ending.Code.ACCESS_REVOKED,
        "The operator has " + why + ". Unanswered operations may have been applied.");
  }

  /** Returns a user's operations per second, or 0 for no limit. */
  int rateOf(String user) {
    return rates.getOrDefault(user, defaultRate);
  }

  /** Returns the target to which a user's positions refer, or null if the user may not query. */
  @Nullable UserTarget queryTargetOf(String user) {
    UserTarget own = queryUsers.containsKey(user) ? users.get(user) : null;
    // A subscriber logs in with its positions, so they must be of its own outputs.
    return own != null && own.kind() == UserTarget.Kind.SESSION
        ? queryUsers.get(user).orElse(own)
        : own;
  }

  boolean isOfStream(String user) {
    UserTarget target = users.get(user);
    return target != null && target.kind() == UserTarget.Kind.STREAM;
  }

  /** Only a stream's user can have many connections. They must leave room for the other users. */
  long maxStreamConnections() {
    long others = users.keySet().stream().filter(user -> !isOfStream(user)).count();
    return maxConnections - Math.min(others, maxConnections / 2);
  }

  /** Returns each user's target, by the user's name in upper case. */
  static Map<String, UserTarget> users(Settings settings) {
    Map<String, UserTarget> users = new TreeMap<>();
    for (String entry : entries(settings, Setting.GATEWAY_USERS)) {
      String[] parts = entry.split("\\s*=\\s*", 2);
      Optional<UserTarget> target = UserTarget.parse(parts.length == 2 ? parts[1] : "");
      if (target.isEmpty() || !parts[0].matches("[\\w.-]{1," + Soup.USER_LENGTH + "}")) {
        throw settings.refuse(
            Setting.GATEWAY_USERS,
            "needs entries like alice=session:alice, md=stream:trades or fills=owner:7, with user"
                + " names of 1 to 6 letters or digits"
                + (entry.isEmpty() ? "" : ". The entry '" + entry + "' is invalid"));
      }
      if (target.get().kind() != UserTarget.Kind.STREAM && users.containsValue(target.get())) {
        throw settings.refuse(
            Setting.GATEWAY_USERS,
            "gives " + target.get() + " to two users, who would disconnect each other");
      }
      if (users.put(parts[0].toUpperCase(Locale.ROOT), target.get()) != null) {
        throw settings.refuse(Setting.GATEWAY_USERS, "lists " + parts[0] + " twice");
      }
    }
    return users;
  }

  private static Map<String, Integer> rateExceptions(Settings settings) {
    Setting setting = Setting.GATEWAY_RATE_MAX_USERS;
    Map<String, Integer> rates = new TreeMap<>();
    if (settings.get(setting).isEmpty()) {
      return rates;
    }
    for (String entry : entries(settings, setting)) {
      String[] parts = entry.split("\\s*=\\s*", 2);
      if (parts.length != 2 || !parts[0].matches("[\\w.-]+") || !parts[1].matches("[0-9]{1,9}")) {
        throw settings.refuse(
            setting,
            "needs entries like alice=100, with a whole number of operations per second. The"
                + " entry '"
                + entry
                + "' is invalid");
      }
      if (rates.put(parts[0].toUpperCase(Locale.ROOT), Integer.valueOf(parts[1])) != null) {
        throw settings.refuse(setting, "lists " + parts[0] + " twice");
      }
    }
    return rates;
  }

  private static Map<String, Optional<UserTarget>> queryUsers(Settings settings) {
    Setting setting = Setting.GATEWAY_QUERY_USERS;
    Map<String, Optional<UserTarget>> listed = new TreeMap<>();
    if (settings.get(setting).isEmpty()) {
      return listed;
    }
    for (String entry : entries(settings, setting)) {
      String[] parts = entry.split("\\s*=\\s*", 2);
      Optional<UserTarget> target =
          UserTarget.parse(parts.length == 2 ? parts[1] : "")
              .filter(each -> each.kind() != UserTarget.Kind.SESSION);
      if (!parts[0].matches("[\\w.-]+") || (parts.length == 2 && target.isEmpty())) {
        throw settings.refuse(
            setting,
            "needs entries like md, alice=owner:1 or bob=stream:book. The entry '"
                + entry
                + "' is invalid");
      }
      String user = parts[0].toUpperCase(Locale.ROOT);
      if (listed.containsKey(user)) {
        throw settings.refuse(setting, "lists " + parts[0] + " twice");
      }
      listed.put(user, target);
    }
    return listed;
  }

  private static String[] entries(Settings settings, Setting setting) {
    return settings.get(setting).replaceFirst("[\\s,]+$", "").split("\\s*,\\s*", -1);
  }

  private static @Nullable Passwords passwords(@Nullable FileContent file) {
    String key = Setting.GATEWAY_PASSWORDS.key();
    String command = "hotpair gateway --new-password USER";
    try {
      return file == null ? null : new Passwords(file, /* ignoresCase= */ true, key, command);
    } catch (IOException e) {
      throw new SettingsException(e.getMessage()).retryable();
    }
  }

  private static @Nullable Tls tls(Settings settings, Map<Setting, FileContent> files) {
    FileContent keystore = files.get(Setting.GATEWAY_KEYSTORE);
    KeyStore authorities = authorities(settings, files.get(Setting.GATEWAY_CLIENT_CA));
    if (keystore == null && authorities != null) {
      throw settings.refuse(Setting.GATEWAY_CLIENT_CA, "needs TLS. Set hotpair.gateway.keystore");
    }
    FileContent password = files.get(Setting.GATEWAY_KEYSTORE_PASSWORD_FILE);
    try {
      return keystore == null ? null : Tls.load(keystore, password, authorities);
    } catch (IOException | GeneralSecurityException e) {
      throw settings
          .refuse(
              Setting.GATEWAY_KEYSTORE,
              "must be a PKCS12 file with a key, and hotpair.gateway.keystore.password.file must name"
                  + " the file with its password ("
                  + e
                  + ")")
          .retryable();
    }
  }

  private static @Nullable KeyStore authorities(Settings settings, @Nullable FileContent file) {
    try {
      return file == null ? null : Tls.certificates(file);
    } catch (IOException | GeneralSecurityException e) {
      throw settings
          .refuse(
              Setting.GATEWAY_CLIENT_CA, "must be a file of certificates in PEM format (" + e + ")")
          .retryable();
    }
  }
}
