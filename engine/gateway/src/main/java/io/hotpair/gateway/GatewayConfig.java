package io.hotpair.gateway;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.gateway.access.Access;
import io.hotpair.gateway.access.Passwords;
import io.hotpair.gateway.access.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The validated gateway settings. */
record GatewayConfig(
    InetSocketAddress address, Map<String, UserTarget> users, Access access, int maxConnections) {
  /** Reads the settings and their files, or throws a {@link SettingsException}. */
  static GatewayConfig of(Settings settings) {
    Map<String, UserTarget> users = users(settings);
    InetSocketAddress address = Addresses.parse(settings, Setting.GATEWAY_LISTEN);
    Tls tls = tls(settings);
    Passwords passwords = passwords(settings);
    boolean hasCredentials = passwords != null || (tls != null && tls.needsClientCertificate());
    if (!hasCredentials && !address.getAddress().isLoopbackAddress()) {
      throw settings.refuse(
          Setting.GATEWAY_LISTEN,
          "would let anyone act as any user. Set hotpair.gateway.passwords or"
              + " hotpair.gateway.client.ca, or listen on 127.0.0.1");
    }
    return new GatewayConfig(
        address,
        users,
        new Access(passwords, tls),
        settings.getInt(Setting.GATEWAY_CONNECTIONS_MAX));
  }

  boolean isOfStream(String user) {
    return users.get(user).kind() == UserTarget.Kind.STREAM;
  }

  /** Only a stream's user can have many connections. They must leave room for the other users. */
  long maxStreamConnections() {
    long others = users.keySet().stream().filter(user -> !isOfStream(user)).count();
    return maxConnections - Math.min(others, maxConnections / 2);
  }

  /** Returns each user's target, by the user's name in upper case. */
  static Map<String, UserTarget> users(Settings settings) {
    Map<String, UserTarget> users = new TreeMap<>();
    String list = settings.get(Setting.GATEWAY_USERS).replaceFirst("[\\s,]+$", "");
    for (String entry : list.split("\\s*,\\s*", -1)) {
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

  private static @Nullable Passwords passwords(Settings settings) {
    Path file = path(settings, Setting.GATEWAY_PASSWORDS);
    String key = Setting.GATEWAY_PASSWORDS.key();
    try {
      return file == null ? null : new Passwords(file, key, "hotpair gateway --new-password USER");
    } catch (IOException e) {
      throw new SettingsException(e.getMessage());
    }
  }

  private static @Nullable Tls tls(Settings settings) {
    Path keystore = path(settings, Setting.GATEWAY_KEYSTORE);
    KeyStore authorities = authorities(settings);
    if (keystore == null && authorities != null) {
      throw settings.refuse(Setting.GATEWAY_CLIENT_CA, "needs TLS. Set hotpair.gateway.keystore");
    }
    Path password = path(settings, Setting.GATEWAY_KEYSTORE_PASSWORD_FILE);
    try {
      return keystore == null ? null : Tls.load(keystore, password, authorities);
    } catch (IOException | GeneralSecurityException e) {
      throw settings.refuse(
          Setting.GATEWAY_KEYSTORE,
          "must be a PKCS12 file with a key, and hotpair.gateway.keystore.password.file must name"
              + " the file with its password ("
              + e
              + ")");
    }
  }

  private static @Nullable KeyStore authorities(Settings settings) {
    Path file = path(settings, Setting.GATEWAY_CLIENT_CA);
    try {
      return file == null ? null : Tls.certificates(file);
    } catch (IOException | GeneralSecurityException e) {
      throw settings.refuse(
          Setting.GATEWAY_CLIENT_CA, "must be a file of certificates in PEM format (" + e + ")");
    }
  }

  private static @Nullable Path path(Settings settings, Setting setting) {
    return settings.get(setting).isEmpty() ? null : Path.of(settings.get(setting));
  }
}
