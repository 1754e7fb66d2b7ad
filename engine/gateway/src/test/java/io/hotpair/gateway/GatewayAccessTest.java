package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.gateway.access.TestIdentity;
import io.hotpair.transport.Group;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class GatewayAccessTest extends GatewayFixture {
  @Test
  void shouldAcceptOnlyAUsersOwnGeneratedPassword() throws IOException {
    Path file = directory.resolve("passwords");
    Settings settings =
        Settings.defaults()
            .with(Setting.GATEWAY_USERS, RunningGateway.USERS)
            .with(Setting.GATEWAY_PASSWORDS, file);
    String alices = GatewayPasswords.add(settings, "alice");
    start(Map.of(Setting.GATEWAY_PASSWORDS, file));
    NassauClient alice = gateway.logIn("Alice", alices.toLowerCase(Locale.ROOT), "", 1);
    alice.expect("accepted 1");

    long startNs = System.nanoTime();
    gateway.logIn("alice", "WRONG", "", 1).expect("rejected A", "closed");
    assertTrue(
        System.nanoTime() - startNs >= TimeUnit.SECONDS.toNanos(1), "a guess costs a second");
    gateway.logIn("bob", alices, "", 1).expect("rejected A");
    gateway.logIn("nobody", alices, "", 1).expect("rejected A");
    gateway.logIn("bob", GatewayPasswords.add(settings, "bob"), "", 1).expect("accepted 1");

    count(alice, 1, 1);
    assertEquals(3, gateway.status().unauthenticated());
    assertFalse(Files.readString(file).contains(alices) || gateway.hasLogged(alices));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void shouldAcceptOnlyATrustedCertificateWithTheUsersName() throws Exception {
    TestIdentity server = TestIdentity.create(directory, "localhost");
    TestIdentity alice = TestIdentity.create(directory, "alice");
    TestIdentity impostor = TestIdentity.create(directory, "alice");
    start(
        Map.of(
            Setting.GATEWAY_KEYSTORE, server.keystore(),
            Setting.GATEWAY_KEYSTORE_PASSWORD_FILE, server.password(),
            Setting.GATEWAY_CLIENT_CA, alice.certificate()));

    try (Socket socket = logIn(alice.context(server), "alice")) {
      assertEquals('A', packet(socket)[0]);
      socket.getOutputStream().write(new byte[] {0, 21, 'U'});
      socket.getOutputStream().write(Totals.operation(1, 42, 60_000).array());
      byte[] answer = packet(socket);
      assertEquals(42, ByteBuffer.wrap(answer).getLong(answer.length - 60_000));
    }
    try (Socket socket = logIn(alice.context(server), "bob")) {
      assertArrayEquals(new byte[] {'J', 'A'}, packet(socket));
    }
    gateway.awaitLogged("BOB is disconnected: the common name (CN)");
    assertThrows(
        IOException.class,
        () -> {
          try (Socket socket = logIn(impostor.context(server), "alice")) {
            packet(socket);
          }
        });
    assertEquals(1, gateway.status().logins());
  }

  @Test
  void shouldRejectAndReportAListedCertificateThatHasExpired() throws Exception {
    TestIdentity server = TestIdentity.create(directory, "localhost");
    TestIdentity alice = TestIdentity.create(directory, "alice", "-startdate", "-1y");
    gateway =
        new RunningGateway(
            Settings.defaults()
                .with(Setting.PORT_BASE, Group.freePortBase())
                .with(Setting.GATEWAY_KEYSTORE, server.keystore())
                .with(Setting.GATEWAY_KEYSTORE_PASSWORD_FILE, server.password())
                .with(Setting.GATEWAY_CLIENT_CA, alice.certificate()));
    assertTrue(gateway.hasLogged("CERTIFICATE_INVALID: In hotpair.gateway.client.ca, 'CN=alice'"));
    try (Socket socket = logIn(alice.context(server), "alice")) {
      assertArrayEquals(new byte[] {'J', 'A'}, packet(socket));
    }
    gateway.awaitLogged("ALICE is disconnected: its certificate 'CN=alice' expired at");
  }

  private Socket logIn(SSLContext tls, String user) throws IOException {
    InetSocketAddress address = gateway.address();
    Socket socket = tls.getSocketFactory().createSocket(address.getAddress(), address.getPort());
    String login = String.format(Locale.ROOT, "%-26s%20d", user, 1);
    socket.getOutputStream().write(Soup.packet(Soup.LOGIN_REQUEST, login));
    return socket;
  }

  /** Returns the type and the payload of the next packet that is not a heartbeat. */
  private static byte[] packet(Socket socket) throws IOException {
    DataInputStream input = new DataInputStream(socket.getInputStream());
    byte[] packet = input.readNBytes(input.readUnsignedShort());
    return packet[0] == Soup.SERVER_HEARTBEAT ? packet(socket) : packet;
  }

  @Test
  void shouldTellAClientToTryElsewhereIfNoClusterResponds() throws IOException {
    gateway = new RunningGateway(Settings.defaults().with(Setting.PORT_BASE, Group.freePortBase()));
    NassauClient client = gateway.logIn("alice", "", 1);
    gateway.awaitLogged("ALICE has logged in");
    assertContains(gateway.status().clients().get(0).problem(), "No node responds");

    gateway.advance(Liveness.CLUSTER_TIMEOUT_NS);
    client.expect("closed");
    gateway.awaitLogged("CLUSTER_UNAVAILABLE: No node responds");
  }
}
