package io.hotpair.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The gateway's authentication and TLS options.
 *
 * @param passwords a file with one {@link FixPassword} entry for each permitted user, or null if no
 *     password is required
 * @param keystore a PKCS12 file with the gateway's TLS key and certificate, or null for plain TCP
 * @param keystorePassword a file whose first line is the keystore's password, or null if the
 *     keystore has no password
 */
public record GatewayAccess(Path passwords, Path keystore, Path keystorePassword) {
  /** Requires no password and uses no TLS. */
  public static final GatewayAccess OPEN = new GatewayAccess(null, null, null);

  /**
   * Reads the system properties {@code fix.passwords}, {@code fix.keystore} and {@code
   * fix.keystore.password.file}.
   */
  static GatewayAccess ofSystemProperties() {
    return new GatewayAccess(
        path("fix.passwords"), path("fix.keystore"), path("fix.keystore.password.file"));
  }

  private static Path path(String property) {
    String value = System.getProperty(property, "");
    return value.isEmpty() ? null : Path.of(value);
  }

  /** Returns the TLS context, or null for plain TCP. */
  SSLContext tls() throws IOException {
    if (keystore == null) {
      return null;
    }
    try {
      char[] password =
          keystorePassword == null
              ? new char[0]
              : Files.readString(keystorePassword).lines().findFirst().orElse("").toCharArray();
      KeyStore keys = KeyStore.getInstance(keystore.toFile(), password);
      KeyManagerFactory managers =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      managers.init(keys, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(managers.getKeyManagers(), null, null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IOException(
          "fix.keystore "
              + keystore
              + " cannot be used: "
              + e.getMessage()
              + "; it must be a PKCS12 file with a key, and fix.keystore.password.file must name"
              + " the file with its password",
          e);
    }
  }
}
