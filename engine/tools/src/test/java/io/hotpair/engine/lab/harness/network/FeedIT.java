package io.hotpair.engine.lab.harness.network;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.paritytrading.nassau.moldudp64.MoldUDP64Client;
import com.paritytrading.nassau.moldudp64.MoldUDP64ClientState;
import com.paritytrading.nassau.moldudp64.MoldUDP64ClientStatusListener;
import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Receives {@code hotpair feed} with Nassau's client, on hosts of a test network. */
class FeedIT implements MoldUDP64ClientStatusListener {
  private static final List<String> HOSTS = List.of("0", "1", "watchdog", "feed", "client");
  private static final String GROUP = "239.77.1.1";
  private static final int PORT = 30_001;
  private static final int BATCH = 300;

  @TempDir private Path directory;
  private final List<Long> received = new ArrayList<>();
  private NetworkLab lab;
  private Processes processes;
  private Settings settings;
  private MoldUDP64Client nassau;
  private int requests;
  private int sent;

  @Test
  void shouldDeliverEachOutputOnceThroughLossAndKills() throws IOException {
    NetworkLab.whyUnavailable().ifPresent(Assumptions::abort);
    assumeTrue(Program.succeeds("tshark", "--version"), "needs tshark");
    try (NetworkLab network = NetworkLab.create(HOSTS, 1);
        Processes cluster = new Processes(directory)) {
      lab = network;
      processes = cluster;
      settings =
          Settings.defaults()
              .with(Setting.CHANNEL, "unicast")
              .with(Setting.NODES, "0=" + lab.address("0") + ",1=" + lab.address("1"))
              .with(Setting.WATCHDOG_HOST, lab.address("watchdog"))
              .with(Setting.SERVICE, NewAddressIT.Counter.class.getName())
              .with(Setting.IDLE, "wait")
              .with(Setting.HEARTBEAT_INTERVAL_US, 10_000)
              .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
              .with(Setting.FEED_STREAM, "counts")
              .with(Setting.FEED_DESTINATION, GROUP + ":" + PORT)
              .with(Setting.FEED_INTERFACE, lab.address("feed"))
              .with(Setting.FEED_REQUEST_LISTEN, lab.address("feed") + ":9872")
              .with(Setting.FEED_REQUEST_NETWORKS, lab.address("client"))
              .with(Setting.FEED_STATUS_LISTEN, lab.address("feed") + ":9873");
      settings.store(directory.resolve("settings"));
      assertTimeoutPreemptively(Duration.ofMinutes(6), this::receive);
    }
  }

  private void receive() throws Exception {
    lab.enter("client");
    start("watchdog", "watchdog", "--create");
    start("0", "node", "--set=hotpair.node.id=0");
    start("1", "node", "--set=hotpair.node.id=1");
    start("feed", "feed");
    processes.start(
        "tshark",
        Program.of(
            lab.prefix("client"),
            List.of("tshark", "-n", "-l", "-i", "any", "-f", "udp port " + PORT),
            List.of("-d", "udp.port==" + PORT + ",moldudp64", "-O", "moldudp64")));
    Await.COMMANDS.until("both nodes serve", this::isRedundant);
    Await.COMMANDS.state(() -> get("/ready"), text -> text.startsWith("ready"));
    try (MoldUDP64Client client = join();
        AsyncClient trader = AsyncClient.connect(settings)) {
      nassau = client;
      Await.COMMANDS.until(
          "a captured heartbeat", () -> processes.output("tshark").contains("Count: 0"));
      lab.link("feed", "client", new LinkState(0.01, 0, 0, 0, 0, 0));
      lab.link("client", "feed", new LinkState(0.01, 0, 0, 0, 0, 0));
      while (requests == 0) {
        trade(trader);
        expectAll();
      }

      processes.kill("0");
      trade(trader);
      expectAll();

      processes.kill("feed");
      trade(trader);
      start("feed", "feed");
      expectAll();
      trade(trader);
      expectAll();
    }
    assertContains(get("/live"), "live");
    assertContains(get("/status"), "\"next\":" + (sent + 1));
    assertTrue(get("/metrics").matches("(?s).*feed_requests_total[^\n]*\"log\"[^\n]* [1-9].*"));
    String dissected = processes.output("tshark");
    assertContains(dissected, "MoldUDP64", "Message Block", "Length: 8");
    assertFalse(dissected.contains("Malformed") || dissected.contains("Expert Info"), dissected);
  }

  private MoldUDP64Client join() throws IOException {
    DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
    channel.bind(new InetSocketAddress(PORT)).configureBlocking(false);
    channel.join(
        InetAddress.getByName(GROUP),
        NetworkInterface.getByInetAddress(InetAddress.getByName(lab.address("client"))));
    DatagramChannel requester = DatagramChannel.open(StandardProtocolFamily.INET);
    requester.configureBlocking(false);
    return new MoldUDP64Client(
        channel,
        requester,
        new InetSocketAddress(lab.address("feed"), 9872),
        message -> received.add(message.slice().order(ByteOrder.nativeOrder()).getLong()),
        this);
  }

  private void trade(AsyncClient trader) throws IOException {
    for (int i = 0; i < BATCH; i++, sent++) {
      trader.submit(new byte[1], Duration.ofMinutes(1)).join();
      poll();
    }
  }

  private void poll() throws IOException {
    while (nassau.receive() || nassau.receiveResponse()) {
      // The listener takes the messages.
    }
  }

  private void expectAll() {
    Await.PROCESSES.until(
        () -> processes.output("feed"), this::poll, () -> received.size() >= sent);
    assertEquals(LongStream.rangeClosed(1, sent).boxed().toList(), received);
  }

  private String get(String path) {
    String url = "http://" + lab.address("feed") + ":9873" + path;
    return Program.of(lab.prefix("client"), "curl", "-s", "--noproxy", "*", url).run().out();
  }

  private boolean isRedundant() {
    String watchdog = "--set=hotpair.dir=" + directory.resolve("watchdog");
    return CommandRun.of("status", "--check", watchdog).exitCode() == 0;
  }

  private void start(String host, String... command) throws IOException {
    processes.start(
        host,
        Program.of(
            lab.prefix(host),
            CommandRun.launcher(),
            command,
            "--config=" + directory.resolve("settings"),
            "--set=hotpair.dir=" + directory.resolve(host)));
  }

  @Override
  public void request(MoldUDP64Client client, long number, int count) {
    requests++;
  }

  @Override
  public void endOfSession(MoldUDP64Client client) {
    throw new AssertionError("a publisher has ended the session");
  }

  @Override
  public void state(MoldUDP64Client client, MoldUDP64ClientState next) {}

  @Override
  public void downstream(MoldUDP64Client client, long number, int count) {}
}
