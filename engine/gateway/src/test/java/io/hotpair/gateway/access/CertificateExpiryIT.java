package io.hotpair.gateway.access;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.testing.Program;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real handshakes with unchanged files, while the gateway's calendar advances. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class CertificateExpiryIT {
  private static final char[] SECRET = TestIdentity.SECRET.toCharArray();
  private static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

  private final LocalDate firstDay = LocalDate.now(ZoneOffset.UTC);
  private KeyStore all;
  private int day;

  @BeforeAll
  void createKeys(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("all.p12");
    create(file, "old", -1, 40, "-keyalg EC -dname CN=a");
    create(file, "renewed", 20, 400, "-keyalg EC -dname CN=a");
    create(file, "rsa", 50, 300, "-keyalg RSA -keysize 2048 -dname CN=rsa");
    create(file, "root", -1, 900, "-keyalg EC -dname CN=root -ext bc:c");
    create(file, "issuer", -1, 10, "-keyalg EC -dname CN=issuer -ext bc:c -signer root");
    create(file, "issued", -1, 800, "-keyalg EC -dname CN=issued -signer issuer");
    all = KeyStore.getInstance(file.toFile(), SECRET);
  }

  private void create(Path file, String alias, int from, int to, String options) {
    String start = firstDay.plusDays(from).toString().replace('-', '/') + " 00:00:00";
    Program.of(
            Program.JAVA.resolveSibling("keytool"),
            List.of("-J-XX:TieredStopAtLevel=1", "-J-Duser.timezone=UTC", "-genkeypair"),
            List.of("-alias", alias, "-startdate", start, "-validity", to - from),
            List.of(options.split(" ")),
            List.of("-storepass", TestIdentity.SECRET, "-keystore", file))
        .expect(0);
  }

  @ParameterizedTest
  @CsvSource({
    "old renewed, old, 21, renewed",
    "old rsa, old, 51, rsa",
    "issued old, old, 41, issued",
    "issued renewed, issued, 21, renewed",
    "old, old, 41, old"
  })
  void shouldPresentTheBestCertificateOfTheDay(
      String aliases, String first, int later, String second) throws Exception {
    Tls tls = server(aliases, null);
    for (String protocol : PROTOCOLS) {
      day = 0;
      assertEquals(first, presented(handshake(tls, client("old"), protocol)));
      day = later;
      assertEquals(second, presented(handshake(tls, client("old"), protocol)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "old, 10, 30, , ",
    "old, 11, 29, EXPIRING, a' expires at",
    "old, 41, 0, INVALID, a' expired at",
    "renewed, 0, 0, INVALID, a' is not valid before",
    "old renewed, 11, 389, , ",
    "old renewed, 41, 359, , ",
    "old rsa, 11, 29, EXPIRING, a' expires at",
    "old rsa, 41, 0, INVALID, rsa' is not valid before",
    "issued, 0, 10, EXPIRING, issuer' expires at"
  })
  void shouldCountTheDaysUntilNoKeyIsValid(
      String aliases, int today, long left, String code, String cause) throws Exception {
    day = today;
    CertificateStatus status = server(aliases, null).status();
    assertEquals(Map.of("keystore", left * 86_400), status.secondsLeft());
    if (code == null) {
      assertNull(status.notice());
    } else {
      assertContains(status.notice(), "CERTIFICATE_" + code, "'CN=" + cause);
    }
  }

  @Test
  void shouldWarnOfATrustedCertificateWithoutASuccessor() throws Exception {
    day = 11;
    CertificateStatus status = server("root", "root old").status();
    assertEquals(29 * 86_400L, status.secondsLeft().get("client.ca"));
    assertContains(status.notice(), "CERTIFICATE_EXPIRING", "client.ca, 'CN=a' expires");
    assertNull(server("root", "root old renewed").status().notice());
  }

  @Test
  void shouldLogEachNewWarningAndRepeatItDaily() throws Exception {
    day = 0;
    Access access = new Access(null, server("old", null));
    Reloader.Reading<Access> reading = new Reloader.Reading<>("unchanged", () -> access);
    List<String> log = new ArrayList<>();
    try (var reloader =
        new Reloader<>(
            reading,
            () -> reading,
            () -> Duration.ofDays(day).toNanos(),
            line -> log.add(day + " " + line.substring(0, line.indexOf(':'))))) {
      for (int each : new int[] {10, 11, 11, 12, 41, 41}) {
        day = each;
        reloader.check(false);
      }
    }
    assertEquals(
        List.of("11 CERTIFICATE_EXPIRING", "12 CERTIFICATE_EXPIRING", "41 CERTIFICATE_INVALID"),
        log);
  }

  @ParameterizedTest
  @CsvSource({
    "old, old, expired at",
    "old, old renewed, expired at",
    "issued, root, an issuer",
    "issued, issuer, an issuer",
    "issued, issuer root, an issuer"
  })
  void shouldRefuseAnExpiredClientAlsoInAResumedSession(String own, String trusted, String why)
      throws Exception {
    Tls tls = server("root", trusted);
    for (String protocol : PROTOCOLS) {
      SSLContext client = client(own);
      day = 0;
      SSLSession first = handshake(tls, client, protocol);
      assertNull(tls.refusal(first));
      day = 41;
      assertContains(tls.refusal(handshake(tls, client(own), protocol)), why);
      SSLSession resumed = handshake(tls, client, protocol);
      assertEquals(first.getCreationTime(), resumed.getCreationTime(), protocol + " resumes");
      assertContains(tls.refusal(resumed), why);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"renewed", "old renewed"})
  void shouldAcceptAListedClientOnceItIsValid(String trusted) throws Exception {
    Tls tls = server("root", trusted);
    day = 0;
    SSLSession session = handshake(tls, client("renewed"), "TLSv1.3");
    assertContains(tls.refusal(session), "is not valid before");
    day = 41;
    assertNull(tls.refusal(session));
  }

  private Instant now() {
    return firstDay.plusDays(day).atStartOfDay().toInstant(ZoneOffset.UTC);
  }

  private Tls server(String own, String trusted) throws Exception {
    KeyStore clients = trusted == null ? null : certificates(List.of(trusted.split(" ")));
    return new Tls(keys(own), SECRET, clients, this::now);
  }

  private SSLContext client(String own) throws Exception {
    return TestIdentity.context(keys(own), certificates(Collections.list(all.aliases())));
  }

  private KeyStore keys(String aliases) throws Exception {
    KeyStore store = certificates(List.of());
    for (String alias : aliases.split(" ", -1)) {
      store.setKeyEntry(alias, all.getKey(alias, SECRET), SECRET, all.getCertificateChain(alias));
    }
    return store;
  }

  private KeyStore certificates(List<String> aliases) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (String alias : aliases) {
      store.setCertificateEntry(alias, all.getCertificate(alias));
    }
    return store;
  }

  private String presented(SSLSession session) throws Exception {
    return all.getCertificateAlias(session.getLocalCertificates()[0]);
  }

  /** Returns the server's session, after the client has received its ticket. */
  private static SSLSession handshake(Tls tls, SSLContext context, String protocol)
      throws SSLException {
    SSLEngine server = tls.newEngine();
    SSLEngine client = context.createSSLEngine("localhost", 1);
    client.setUseClientMode(true);
    client.setEnabledProtocols(new String[] {protocol});
    ByteBuffer up = ByteBuffer.allocate(1 << 16);
    ByteBuffer down = ByteBuffer.allocate(1 << 16);
    int moved;
    do {
      moved = step(client, down, up) + step(server, up, down);
    } while (moved > 0);
    assertEquals(protocol, server.getSession().getProtocol());
    return server.getSession();
  }

  private static int step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    int read = engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16)).bytesConsumed();
    in.compact();
    for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
      task.run();
    }
    return read + engine.wrap(ByteBuffer.allocate(0), out).bytesProduced();
  }
}
