package io.hotpair.gateway.access;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A server's TLS key, and optionally the authorities that sign its clients' certificates. */
public record Tls(SSLContext context, boolean needsClientCertificate) {
  /**
   * Loads the files.
   *
   * @param keystore a PKCS12 file with the server's key and certificate
   * @param password a file whose first line is the keystore's password, or null for none
   * @param clientAuthorities null if clients need no certificate
   */
  public static Tls load(
      Path keystore, @Nullable Path password, @Nullable KeyStore clientAuthorities)
      throws IOException, GeneralSecurityException {
    char[] secret =
        password == null
            ? new char[0]
            : Files.readString(password).lines().findFirst().orElse("").toCharArray();
    if (!Files.isRegularFile(keystore)) {
      throw new IOException("there is no such file");
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(keystore.toFile(), secret), secret);
    TrustManager[] trust = null;
    if (clientAuthorities != null) {
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(clientAuthorities);
      trust = factory.getTrustManagers();
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust, null);
    return new Tls(context, clientAuthorities != null);
  }

  /** Reads one or more certificates in PEM format, or one in DER format. */
  public static KeyStore certificates(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream input = Files.newInputStream(file)) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(input)) {
        store.setCertificateEntry(Integer.toString(store.size()), each);
      }
    }
    if (store.size() == 0) {
      throw new IOException("it has no certificate");
    }
    return store;
  }

  SSLEngine newEngine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(needsClientCertificate);
    return engine;
  }
}
