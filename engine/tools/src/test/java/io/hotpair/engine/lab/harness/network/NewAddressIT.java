package io.hotpair.engine.lab.harness.network;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.Await;
import io.hotpair.testing.LongStateService;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client's host gets another address, as from a new DHCP lease (N6). */
class NewAddressIT implements AnswerListener, OutputListener {
  private static final List<String> HOSTS = List.of("0", "1", "watchdog", "client");
  private static final String NEW_ADDRESS = "10.20.26.113";

  @TempDir private Path directory;
  private final List<Long> answers = new ArrayList<>();
  private final List<Long> outputs = new ArrayList<>();
  private final List<Long> expected = new ArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private NetworkLab lab;
  private Processes processes;
  private Settings settings;
  private HotpairClient client;
  private StreamFollower follower;

  /** Answers and publishes the number of operations so far. */
  public static final class Counter extends LongStateService {
    private Outputs counts;

    @Override
    public void onStart(ServiceContext context) {
      counts = context.outputs("counts");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      counts.buffer().putLong(0, ++state);
      counts.toStream(1, Long.BYTES);
      answer.putLong(0, state);
      return Long.BYTES;
    }
  }

  @ParameterizedTest
  @CsvSource({"unicast, 127.0.0.1", "multicast, 10.20.26.0/24"})
  void shouldKeepItsSessionAndItsOutputs(String channel, String ownInterface) throws IOException {
    NetworkLab.whyUnavailable().ifPresent(Assumptions::abort);
    Path key = directory.resolve("key");
    assertEquals(0, CommandRun.of("key", key.toString()).exitCode());
    try (NetworkLab network = NetworkLab.bridged(HOSTS);
        Processes cluster = new Processes(directory)) {
      lab = network;
      processes = cluster;
      settings =
          Settings.defaults()
              .with(Setting.CHANNEL, channel)
              .with(Setting.INTERFACE, ownInterface)
              .with(Setting.NODES, "0=" + lab.address("0") + ",1=" + lab.address("1"))
              .with(Setting.WATCHDOG_HOST, lab.address("watchdog"))
              .with(Setting.KEY_FILE, key.toString())
              .with(Setting.SERVICE, Counter.class.getName())
              .with(Setting.IDLE, "wait")
              .with(Setting.SESSION_TIMEOUT_MS, 60_000)
              .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US);
      settings.store(directory.resolve("settings"));
      assertTimeoutPreemptively(Duration.ofMinutes(4), this::changeAddress);
    }
    assertContains(String.join("\n", warnings), "keeps its sessions", NEW_ADDRESS);
  }

  private void changeAddress() throws IOException {
    lab.enter("client");
    processes.start("watchdog", hotpair("watchdog", "watchdog", "--create"));
    startNode("0");
    startNode("1");
    Await.COMMANDS.until("both nodes serve", this::isRedundant);
    ClientContext context =
        new ClientContext()
            .settings(settings)
            .listener(this)
            .errorHandler(warning -> warnings.add(warning.getMessage()));
    FollowerContext following =
        new FollowerContext().settings(settings).streamName("counts").after(0, 0).listener(this);
    try (HotpairClient session = HotpairClient.connect(context);
        StreamFollower subscriber = StreamFollower.follow(following)) {
      client = session;
      follower = subscriber;
      trade();

      lab.runOn("client", "ip", "addr", "flush", "dev", "eth0");
      lab.runOn("client", "ip", "addr", "add", NEW_ADDRESS + "/24", "dev", "eth0");
      trade();

      if (settings.get(Setting.CHANNEL).equals("unicast")) {
        leaveOnlyAnotherNetworkForAWhile();
        trade();
      }

      // A restarted node has only the address with which the session has opened.
      processes.kill("0");
      trade();
      startNode("0");
      Await.COMMANDS.until(() -> "node 0 returns", this::trade, this::isRedundant);
      processes.kill("1");
      trade();
    }
  }

  private void leaveOnlyAnotherNetworkForAWhile() {
    lab.runOn("client", "ip", "link", "add", "office", "up", "type", "veth", "peer", "name", "end");
    lab.runOn("client", "ip", "link", "set", "end", "up");
    lab.runOn("client", "ip", "addr", "add", "192.168.99.4/24", "dev", "office");
    lab.runOn("client", "ip", "route", "replace", "default", "dev", "office");
    lab.runOn("client", "ip", "addr", "flush", "dev", "eth0");
    Await.await("the move", this::poll, () -> warnings.toString().contains("192.168.99.4"));
    lab.runOn("client", "ip", "addr", "add", NEW_ADDRESS + "/24", "dev", "eth0");
  }

  private void trade() {
    expected.add(expected.size() + 1L);
    UnsafeBuffer operation = new UnsafeBuffer(new byte[1]);
    Await.await("the offer", this::poll, () -> client.offer(operation, 0, 1) > 0);
    Await.await(
        "its answer and output",
        this::poll,
        () -> Math.min(answers.size(), outputs.size()) == expected.size());
    assertEquals(expected, answers);
    assertEquals(expected, outputs);
  }

  private int poll() {
    return client.poll() + follower.poll();
  }

  private void startNode(String id) throws IOException {
    processes.start(id, hotpair(id, "node", "--set=hotpair.node.id=" + id));
  }

  private boolean isRedundant() {
    return CommandRun.of("status", "--check", "--set=hotpair.dir=" + directory.resolve("watchdog"))
            .exitCode()
        == 0;
  }

  private Program hotpair(String host, String... command) {
    return Program.of(
        lab.prefix(host),
        CommandRun.launcher(),
        command,
        "--config=" + directory.resolve("settings"),
        "--set=hotpair.dir=" + directory.resolve(host));
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answers.add(buffer.getLong(offset));
  }

  @Override
  public void onSessionLost(String reason) {
    throw new AssertionError(reason);
  }

  @Override
  public void onOutput(Output output) {
    outputs.add(output.buffer().getLong(output.offset()));
  }

  @Override
  public void onStopped(String reason) {
    throw new AssertionError(reason);
  }
}
