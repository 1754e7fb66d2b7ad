package io.hotpair.gateway.access;

import io.hotpair.testing.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A key with a self-signed certificate, for a gateway or a client. */
public record TestIdentity(Path keystore, Path password, Path certificate) {
  static final String SECRET = "test-secret";

  public static TestIdentity create(Path directory, String name, String... keytoolOptions)
      throws Exception {
    Path keystore = Files.createTempDirectory(directory, name).resolve("keys.p12");
    Program.of(
            Program.JAVA.resolveSibling("keytool"),
            "-J-XX:TieredStopAtLevel=1",
            List.of("-genkeypair", "-alias", "key", "-keyalg", "EC", "-dname", "CN=" + name),
            List.of("-storetype", "PKCS12", "-storepass", SECRET, "-keystore", keystore),
            List.of(keytoolOptions))
        .expect(0);
    byte[] encoded = open(keystore).getCertificate("key").getEncoded();
    String pem =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(encoded)
            + "\n-----END CERTIFICATE-----\n";
    return new TestIdentity(
        keystore,
        Files.writeString(keystore.resolveSibling("password"), SECRET + "\n"),
        Files.writeString(keystore.resolveSibling("certificate.pem"), pem));
  }

  private static KeyStore open(Path keystore) throws Exception {
    return KeyStore.getInstance(keystore.toFile(), SECRET.toCharArray());
  }

  /** Returns a context that presents this identity, and trusts only the peer. */
  public SSLContext context(TestIdentity peer) throws Exception {
    return context(open(keystore), Tls.certificates(FileContent.of(peer.certificate)));
  }

  static SSLContext context(KeyStore own, KeyStore trusted) throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(own, SECRET.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
