package io.hotpair.fix;

import io.hotpair.gateway.access.Access;
import io.hotpair.gateway.access.FileContent;
import io.hotpair.gateway.access.GatewayFiles;
import io.hotpair.gateway.access.Reloader;
import io.hotpair.gateway.access.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The gateway's authentication and TLS options. The gateway applies changes to these files while it
 * runs.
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

  /** Reads the files, and returns what rereads them once it is started. */
  Reloader<Access> load(Consumer<String> log) throws IOException {
    GatewayFiles files = new GatewayFiles();
    return new Reloader<>(read(files), () -> read(files), System::nanoTime, log);
  }

  private Reloader.Reading<Access> read(GatewayFiles files) {
    FileContent hashes = passwords == null ? null : files.read("passwords", passwords);
    FileContent keys = keystore == null ? null : files.read("keystore", keystore);
    FileContent secret =
        keystorePassword == null ? null : files.readSecret("secret", keystorePassword);
    return new Reloader.Reading<>(
        Arrays.asList(hashes, keys, secret),
        () -> new Access(hashes == null ? null : FixPassword.parse(hashes), tls(keys, secret)));
  }

  private Tls tls(FileContent keys, FileContent secret) throws IOException {
    try {
      return keys == null ? null : Tls.load(keys, secret, null);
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
