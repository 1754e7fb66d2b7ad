package io.hotpair.gateway.access;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** A server's TLS keys, and optionally the authorities that sign its clients' certificates. */
public final class Tls {
  private static final byte DER_SEQUENCE = 0x30;

  private final ServerKeys keys;
  private final @Nullable ClientAuthorities clients;
  private final InstantSource clock;
  private final SSLContext context;

  Tls(KeyStore store, char[] secret, @Nullable KeyStore clientAuthorities, InstantSource clock)
      throws IOException, GeneralSecurityException {
    this.clock = clock;
    keys = new ServerKeys(store, secret, clock);
    clients = clientAuthorities == null ? null : new ClientAuthorities(clientAuthorities);
    context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {keys}, clients == null ? null : clients.trustManagers(), null);
  }

  /**
   * Parses the files.
   *
   * @param keystore a PKCS12 file with the server's key and certificate
   * @param password a file whose first line is the keystore's password, or null for none
   * @param clientAuthorities null if clients need no certificate
   */
  public static Tls load(
      FileContent keystore, @Nullable FileContent password, @Nullable KeyStore clientAuthorities)
      throws IOException, GeneralSecurityException {
    char[] secret =
        password == null
            ? new char[0]
            : password.requireDecoded(password.text().lines().findFirst().orElse("")).toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(new ByteArrayInputStream(keystore.bytes()), secret);
    return new Tls(store, secret, clientAuthorities, InstantSource.system());
  }

  /** Parses one or more certificates in PEM format, or one in DER format. */
  public static KeyStore certificates(FileContent file)
      throws IOException, GeneralSecurityException {
    byte[] bytes = file.bytes();
    boolean isDer = bytes.length > 0 && bytes[0] == DER_SEQUENCE;
    // The JDK would silently skip a certificate that follows a byte order mark.
    InputStream input =
        new ByteArrayInputStream(isDer ? bytes : file.text().getBytes(StandardCharsets.UTF_8));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(input)) {
      store.setCertificateEntry(Integer.toString(store.size()), each);
    }
    if (store.size() == 0) {
      throw new IOException("it has no certificate");
    }
    return store;
  }

  /**
   * Returns why a session's client is not trusted now, or null if it is. The handshake does not
   * show that if it began before the authorities changed, or has resumed an earlier session.
   */
  @Nullable String refusal(SSLSession session) throws IOException {
    if (clients == null) {
      return null;
    }
    Certificate[] chain = session.getPeerCertificates();
    return clients.refusal(
        Arrays.copyOf(chain, chain.length, X509Certificate[].class), clock.instant());
  }

  CertificateStatus status() {
    return CertificateStatus.of(keys, clients, clock.instant());
  }

  SSLContext context() {
    return context;
  }

  SSLEngine newEngine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(clients != null);
    return engine;
  }
}
