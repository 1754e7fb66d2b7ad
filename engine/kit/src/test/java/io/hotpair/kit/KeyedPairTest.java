package io.hotpair.kit;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.session.SessionName;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.keys.WireKey;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a pair with a key against processes that do not have the key. */
@Tag("slow")
class KeyedPairTest implements AnswerListener {
  private static final List<String> PROCESSES = List.of("node-0", "node-1", "watchdog");

  @TempDir private Path directory;
  private Path file;
  private TestPair pair;

  @BeforeEach
  void makeKey() throws IOException {
    file = directory.resolve("pair.key");
    KeyFile.write(file, List.of(KeyFile.newKey()));
    pair = SteadyPair.of(TallyService::new).set(Setting.KEY_FILE, file).set(Setting.DIR, directory);
  }

  @Test
  void shouldLoseNothingWhileKeysChangeAndAPrimaryDies() throws IOException {
    try (TestPair started = pair.start();
        TallyClient client = new TallyClient(started)) {
      String old = KeyFile.digits(file).get(0);
      String next = KeyFile.newKey();
      int tally = 0;
      for (List<String> keys : List.of(List.of(old, next), List.of(next, old), List.of(next))) {
        KeyFile.write(file, keys);
        String inForce = "keys have changed: " + KeyFile.describe(KeyFile.read(file));
        while (!PROCESSES.stream().allMatch(process -> says(process, inForce) == 1)) {
          tally += 50;
          assertEquals(tally, client.add(50));
        }
      }
      started.kill(started.primary());
      assertEquals(tally + 100, client.add(100));
    }
  }

  @Test
  void shouldKeepServingDuringAnUnauthenticatedFlood() throws Exception {
    try (TestPair started = pair.start();
        TallyClient client = new TallyClient(started)) {
      AtomicBoolean isOver = new AtomicBoolean();
      Thread flood = new Thread(() -> flood(started.settings(), isOver));
      flood.start();
      assertEquals(5000, client.add(5000));
      String signed = "signs with key " + KeyFile.read(file).get(0);
      assertNotServed(
          started.settings().with(Setting.KEY_FILE, ""), signed + ", but this process has");
      Path other = directory.resolve("other.key");
      KeyFile.write(other, List.of(KeyFile.newKey()));
      assertNotServed(started.settings().with(Setting.KEY_FILE, other), signed + ", which is not");
      assertEquals(6000, client.add(1000));
      isOver.set(true);
      flood.join();

      WireKey foreign = KeyFile.read(other).get(0);
      for (String node : List.of("node-0", "node-1")) {
        assertEquals(1, notices(node, "sends without a key"));
        assertEquals(1, notices(node, "signs with key " + foreign));
        assertEquals(1, notices(node, "signs with key 0707070707070707"));
      }
      assertEquals(1, notices("watchdog", "sends without a key"));
    }
  }

  @Test
  void shouldServeAClientWithAKeyOfItsOwnForItsOwners() throws IOException {
    Path own = directory.resolve("retail.key");
    KeyFile.write(own, List.of("retail " + KeyFile.newKey()));
    Path clients = directory.resolve("clients");
    Files.copy(own, clients, StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(clients, KeyFile.digits(own).get(0) + " 1-9, 12");
    try (TestPair started = pair.set(Setting.CLIENT_KEYS, clients).start();
        TallyClient client = new TallyClient(started.settings().with(Setting.KEY_FILE, own))) {
      assertEquals(100, client.add(100));
      started.kill(started.primary());
      assertEquals(200, client.add(100));
      assertRefused(started, own, 10, "client retail may not claim owner 10. ");
      assertRefused(started, own, 12, "this cluster's service has no outputs");
      try (AsyncClient asking =
          AsyncClient.connect(started.settings().with(Setting.KEY_FILE, own))) {
        Duration timeout = Duration.ofMinutes(2);
        assertFails(
            CompletionException.class,
            asking.queryWithPosition(10, new byte[0], timeout)::join,
            "client retail may not claim owner 10. ");
        assertFails(
            CompletionException.class,
            asking.queryWithPosition(12, new byte[0], timeout)::join,
            "has no outputs");
      }
    }
  }

  @Test
  void shouldReserveASessionNameForTheClientKeyThatFirstUsedIt() throws IOException {
    Path own = directory.resolve("retail.key");
    KeyFile.write(own, List.of("retail " + KeyFile.newKey()));
    Path clients = directory.resolve("clients");
    Files.copy(own, clients, StandardCopyOption.COPY_ATTRIBUTES);
    try (TestPair started = pair.set(Setting.CLIENT_KEYS, clients).start()) {
      Settings retail = started.settings().with(Setting.KEY_FILE, own);
      long first = openName(retail);
      assertFails(
          IllegalStateException.class,
          () -> openName(started.settings()),
          "it belongs to another key");
      assertTrue(openName(retail) > first);
    }
  }

  /** Returns the generation. */
  private long openName(Settings settings) {
    ClientContext context = new ClientContext().settings(settings).listener(this);
    try (HotpairClient client =
        HotpairClient.connect(context.sessionName(SessionName.of("gateway")))) {
      client.awaitOpen(60_000);
      return client.namedSession().generation();
    }
  }

  /**
   * Asserts that a subscriber is refused. An authorized subscriber is refused too, because the
   * service has no outputs.
   */
  private static void assertRefused(TestPair pair, Path key, long owner, String why) {
    List<String> stopped = new ArrayList<>();
    OutputListener listener =
        new OutputListener() {
          @Override
          public void onOutput(Output output) {
            throw new AssertionError("an output");
          }

          @Override
          public void onStopped(String reason) {
            stopped.add(reason);
          }
        };
    FollowerContext context =
        new FollowerContext()
            .settings(pair.settings().with(Setting.KEY_FILE, key))
            .owner(owner)
            .listener(listener);
    try (StreamFollower follower = StreamFollower.follow(context)) {
      while (stopped.isEmpty() && !String.valueOf(follower.standstill()).contains(why)) {
        follower.poll();
      }
      assertTrue(stopped.isEmpty() || stopped.get(0).contains(why), stopped::toString);
    }
  }

  private void assertNotServed(Settings settings, String why) {
    try (HotpairClient stranger =
        HotpairClient.connect(
            new ClientContext().settings(settings).errorHandler(error -> {}).listener(this))) {
      // After its timeout, the client reports what it has observed. The test checks that report.
      for (int i = 0; i < 60 && stranger.standstill() == null; i++) {
        assertThrows(IllegalStateException.class, () -> stranger.awaitOpen(1000));
      }
      assertFails(IllegalStateException.class, () -> stranger.awaitOpen(1), why);
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    throw new AssertionError("a stranger is answered");
  }

  @Override
  public void onNameRefused(String reason) {
    // awaitOpen throws with the same reason
  }

  @Override
  public void onSessionLost(String reason) {
    throw new AssertionError("a stranger had a session");
  }

  private long notices(String process, String what) {
    return lines(process).stream()
        .filter(line -> line.contains("\"notice\"") && line.contains(what))
        .count();
  }

  private long says(String process, String what) {
    return lines(process).stream().filter(line -> line.contains(what)).count();
  }

  private List<String> lines(String process) {
    return TestFiles.text(directory.resolve(process).resolve("events.jsonl")).lines().toList();
  }

  /**
   * Sends about 10,000 datagrams per second to the pair's ports. They resemble Aeron frames or
   * signed datagrams.
   */
  private static void flood(Settings settings, AtomicBoolean isOver) {
    int base = settings.getInt(Setting.PORT_BASE, 0, 1 << 16);
    Random random = new Random(1);
    List<DatagramPacket> packets = new ArrayList<>();
    for (int port : new int[] {0, 1, 50, 60, 61, 62}) {
      for (byte type = 0; type <= 5; type++) {
        for (byte version : new byte[] {0, 'H'}) {
          byte[] frame = new byte[96];
          random.nextBytes(frame);
          Arrays.fill(frame, frame.length - 24, frame.length - 16, (byte) 7); // the key id
          frame[4] = version;
          frame[6] = type;
          frame[7] = 0;
          frame[16] = (byte) (101 + random.nextInt(4));
          frame[17] = frame[18] = frame[19] = 0;
          InetSocketAddress to =
              new InetSocketAddress(settings.get(Setting.MULTICAST_GROUP), base + port);
          packets.add(new DatagramPacket(frame, frame.length, to));
        }
      }
    }
    try (MulticastSocket socket = new MulticastSocket()) {
      socket.setOption(
          StandardSocketOptions.IP_MULTICAST_IF,
          NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress()));
      while (!isOver.get()) {
        for (DatagramPacket packet : packets) {
          socket.send(packet);
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(7));
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
