package io.hotpair.gateway.access;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A server's TLS key, and optionally the authorities that sign its clients' certificates.
 *
 * @param clients null if clients need no certificate
 */
public record Tls(SSLContext context, @Nullable X509TrustManager clients) {
  private static final byte DER_SEQUENCE = 0x30;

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
            : password.text().lines().findFirst().orElse("").toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(new ByteArrayInputStream(keystore.bytes()), secret);
    requireKey(store);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, secret);
    TrustManager[] trust = null;
    if (clientAuthorities != null) {
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(clientAuthorities);
      trust = factory.getTrustManagers();
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust, null);
    return new Tls(context, trust == null ? null : (X509TrustManager) trust[0]);
  }

  /** The JDK accepts a keystore without a key, and then fails every handshake. */
  private static void requireKey(KeyStore store) throws IOException, GeneralSecurityException {
    for (String alias : Collections.list(store.aliases())) {
      if (store.isKeyEntry(alias) && store.getCertificate(alias) != null) {
        return;
      }
    }
    throw new IOException("it has no private key with a certificate");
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
   * Returns whether these authorities trust a session's client. The handshake does not show that if
   * it began before the authorities changed, or has resumed an earlier session.
   */
  boolean trusts(SSLSession session) throws IOException {
    if (clients == null) {
      return true;
    }
    Certificate[] chain = session.getPeerCertificates();
    try {
      clients.checkClientTrusted(
          Arrays.copyOf(chain, chain.length, X509Certificate[].class), "UNKNOWN");
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }

  SSLEngine newEngine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(clients != null);
    return engine;
  }
}
