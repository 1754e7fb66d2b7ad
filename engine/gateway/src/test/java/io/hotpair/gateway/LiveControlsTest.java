package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.gateway.access.TestIdentity;
import io.hotpair.transport.Group;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import tlschannel.ClientTlsChannel;
import tlschannel.TlsChannel;

class LiveControlsTest extends GatewayFixture {
  @Test
  void shouldDisconnectOnlyTheUsersWhoHaveLostTheirAccess() throws IOException {
    Path file = directory.resolve("passwords");
    String users = "alice=session:alice, bob=session:bob, md=stream:totals";
    Settings settings =
        Settings.defaults()
            .with(Setting.GATEWAY_USERS, users + ", carol=session:carol")
            .with(Setting.GATEWAY_PASSWORDS, file);
    String alices = GatewayPasswords.add(settings, "alice");
    String bobs = GatewayPasswords.add(settings, "bob");
    String mds = GatewayPasswords.add(settings, "md");
    GatewayPasswords.add(settings, "alice");
    String carols = GatewayPasswords.add(settings, "carol");
    start(Map.of(Setting.GATEWAY_PASSWORDS, file, Setting.GATEWAY_USERS, users));
    NassauClient alice = open("alice", alices);
    NassauClient bob = open("bob", bobs);
    NassauClient md = open("md", mds);

    List<String> lines = Files.readAllLines(file);
    Files.write(file, lines.subList(2, lines.size()));
    bob.expect("end", "closed");
    gateway.awaitLogged("ACCESS_REVOKED: The operator has removed this user's password");
    gateway.logIn("bob", bobs, "", 1).expect("rejected A");

    gateway.set(Setting.GATEWAY_USERS, "alice=session:alice, carol");
    gateway.awaitLogged("SETTINGS_NOT_APPLIED");
    count(alice, 1, 1);
    md.expect("K 1");

    gateway.set(Setting.GATEWAY_USERS, "alice=session:alice, carol=session:carol, md=owner:7");
    md.expect("end", "closed");
    NassauClient carol = open("carol", carols);
    gateway.set(Setting.GATEWAY_USERS, "alice=session:alice");
    carol.expect("end", "closed");
    count(alice, 2, 2);
  }

  private NassauClient open(String user, String password) throws IOException {
    NassauClient client = gateway.logIn(user, password, "", 1);
    client.expect("accepted 1");
    return client;
  }

  @Test
  void shouldLimitOnlyOneUserAcrossReconnections() throws IOException {
    start(Map.of(Setting.GATEWAY_RATE_MAX, 1, Setting.GATEWAY_RATE_MAX_USERS, "bob=0"));
    NassauClient alice = gateway.open("alice", 1);
    long startNs = System.nanoTime();
    count(alice, 1, 1);
    alice = gateway.logIn("alice", alice.token(), 2);
    alice.expect("accepted 2");
    count(alice, 2, 2);
    assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(900));

    // At one operation a second, Alice stays far behind.
    NassauClient bob = gateway.open("bob", 1);
    for (int i = 1; i <= 1_000; i++) {
      alice.add(2 + i, 0);
      bob.add(i, 0);
    }
    expectUnchangedTotal(bob, 1_000);
    assertTrue(gateway.status().operations() < 1_500);
    gateway.set(Setting.GATEWAY_RATE_MAX, 0);
    expectUnchangedTotal(alice, 1_000);
  }

  private static void expectUnchangedTotal(NassauClient client, int times) {
    for (int i = 0; i < times; i++) {
      client.expect("K 2");
    }
  }

  @Test
  void shouldReplaceCertificatesAndEndEachConnectionWithCloseNotify() throws Exception {
    TestIdentity old = TestIdentity.create(directory, "md");
    TestIdentity renewed = TestIdentity.create(directory, "md");
    Path keystore = Files.copy(old.keystore(), directory.resolve("keystore"));
    Path authorities = Files.copy(old.certificate(), directory.resolve("authorities"));
    start(
        Map.of(
            Setting.GATEWAY_KEYSTORE, keystore,
            Setting.GATEWAY_KEYSTORE_PASSWORD_FILE, old.password(),
            Setting.GATEWAY_CLIENT_CA, authorities));
    SSLContext oldClient = old.context(old);
    SSLContext newClient = renewed.context(renewed);
    TlsChannel first = logIn(oldClient, "md");
    assertEquals(1, first.read(ByteBuffer.allocate(1)));
    TlsChannel unfinished = connect(oldClient);

    Files.copy(renewed.keystore(), keystore, REPLACE_EXISTING);
    Files.copy(renewed.certificate(), authorities, REPLACE_EXISTING);
    gateway.reload();
    unfinished.write(login("md"));
    assertEquals("\0\2JA", readToCloseNotify(unfinished));
    gateway.awaitLogged("its certificate is not trusted any more");
    TlsChannel second = logIn(newClient, "md");
    assertEquals(1, second.read(ByteBuffer.allocate(1)));

    first.write(ByteBuffer.wrap(Soup.packet(Soup.LOGOUT_REQUEST, "")));
    assertContains(readToCloseNotify(first), "LOGOUT");
    gateway.close();
    readToCloseNotify(second);
  }

  @Test
  void shouldRejectALoginInProgressOfARemovedUser() throws IOException {
    gateway = new RunningGateway(Settings.defaults().with(Setting.PORT_BASE, Group.freePortBase()));
    try (NassauClient late = new NassauClient(gateway.address())) {
      NassauClient waiting = gateway.logIn("alice", "", 1);
      gateway.awaitLogged("ALICE has logged in");
      gateway.set(Setting.GATEWAY_USERS, "bob=session:bob");
      waiting.expect("rejected S", "closed");
      late.logIn("alice", "", "", 1);
      late.expect("rejected S", "closed");
    }
  }

  private TlsChannel connect(SSLContext context) throws IOException {
    SocketChannel socket = SocketChannel.open(gateway.address());
    TlsChannel channel = ClientTlsChannel.newBuilder(socket, context).build();
    channel.handshake();
    return channel;
  }

  private TlsChannel logIn(SSLContext context, String user) throws IOException {
    TlsChannel channel = connect(context);
    channel.write(login(user));
    return channel;
  }

  private static ByteBuffer login(String user) {
    return ByteBuffer.wrap(
        Soup.packet(Soup.LOGIN_REQUEST, String.format(Locale.ROOT, "%-26s%20d", user, 1)));
  }

  private static String readToCloseNotify(TlsChannel channel) throws IOException {
    try (channel) {
      byte[] bytes = Channels.newInputStream(channel).readAllBytes();
      assertTrue(channel.shutdownReceived(), "close_notify");
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }
}
