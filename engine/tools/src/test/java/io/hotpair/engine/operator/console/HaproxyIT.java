package io.hotpair.engine.operator.console;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.service.Operation;
import io.hotpair.gateway.SoupGateway;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
import io.hotpair.testing.LongStateService;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's haproxy.cfg in front of two gateways, of which one has no cluster. */
class HaproxyIT {
  private static final String HAPROXY = "/usr/sbin/haproxy";
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir private Path directory;

  private static final class Idle extends LongStateService {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }
  }

  private static final class Gateway implements AutoCloseable {
    private final SoupGateway soup;
    private final ConsoleServer monitor;
    private final FutureTask<Void> loop = new FutureTask<>(this::run);
    private volatile boolean isClosed;

    Gateway(Settings cluster) throws IOException {
      Settings settings =
          cluster
              .with(Setting.GATEWAY_USERS, "alice=session:alice")
              .with(Setting.GATEWAY_LISTEN, "127.0.0.1:0")
              .with(Setting.GATEWAY_STATUS_LISTEN, "127.0.0.1:0");
      soup = SoupGateway.launch(settings, line -> {});
      monitor = GatewayMonitor.start(settings, soup);
      new Thread(loop, "gateway").start();
    }

    private Void run() throws IOException {
      var idle = new SleepingMillisIdleStrategy(1);
      while (!isClosed) {
        idle.idle(soup.poll());
      }
      return null;
    }

    String asServer() {
      return "127.0.0.1:" + soup.address().getPort() + " port " + monitor.address().getPort();
    }

    String metrics() throws IOException {
      URI page = URI.create("http://127.0.0.1:" + monitor.address().getPort() + "/metrics");
      try (InputStream input = page.toURL().openStream()) {
        return new String(input.readAllBytes(), StandardCharsets.UTF_8);
      }
    }

    @Override
    public void close() {
      isClosed = true;
      Await.await("the gateway has stopped", loop::isDone);
      CloseHelper.closeAll(monitor, soup);
    }
  }

  @Test
  void shouldSendClientsOnlyToTheGatewayThatHasACluster() throws Exception {
    assumeTrue(Program.succeeds(HAPROXY, "-v"), "needs HAProxy");
    try (TestPair pair =
            TestPair.of(Idle::new)
                .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
                .start();
        Gateway lost = new Gateway(pair.settings().with(Setting.CLUSTER, "absent"));
        Gateway ready = new Gateway(pair.settings());
        Processes processes = new Processes(directory)) {
      Await.await("a ready gateway", () -> ready.soup.whyNotReady() == null);
      int port = freePort();
      String config =
          Files.readString(TestFiles.HOME.resolve("docs/gateway/haproxy.cfg"))
              .replace("10.0.0.9:9870", "127.0.0.1:" + port)
              .replace("10.0.0.4:9870 port 9871", lost.asServer())
              .replace("10.0.0.5:9870 port 9871", ready.asServer());
      assertFalse(config.contains("10.0.0."), config);
      Path file = Files.writeString(directory.resolve("haproxy.cfg"), config);
      processes.start("haproxy", Program.of(HAPROXY, "-db", "-f", file));
      Await.PROCESSES.until(
          () -> processes.output("haproxy"),
          processes::assertAlive,
          () -> processes.output("haproxy").matches("(?s).*gateway-a is DOWN[^\n]*code: 503.*"));

      for (int i = 0; i < 4; i++) {
        assertEquals('A', logIn(port));
      }
      String cluster = pair.settings().get(Setting.CLUSTER);
      assertContains(ready.metrics(), "hotpair_gateway_ready{cluster=\"" + cluster + "\"} 1");
      assertContains(
          lost.metrics(),
          "hotpair_gateway_ready{cluster=\"absent\"} 0",
          "hotpair_gateway_logins_total{cluster=\"absent\"} 0");
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, LOOPBACK)) {
      return socket.getLocalPort();
    }
  }

  /** Returns the type of the gateway's first packet. */
  private static char logIn(int port) throws IOException {
    try (Socket socket = new Socket(LOOPBACK, port)) {
      String login = String.format(Locale.ROOT, "%c%cL%-26s%20d", 0, 47, "alice", 0);
      socket.getOutputStream().write(login.getBytes(StandardCharsets.US_ASCII));
      return (char) socket.getInputStream().readNBytes(3)[2];
    }
  }
}
