package io.hotpair.transport.memory;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.StorageSpaceException;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.Group;
import io.hotpair.transport.TestClient;
import io.hotpair.transport.TestNode;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.AnswerPublisher;
import io.hotpair.transport.streams.WatchdogTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests with a small shared memory file system, as in a container. Mounting it requires root, so
 * the tests are skipped for other users.
 */
class BufferNeedTest {
  /**
   * The other node's control, ack, record and catch-up streams, the watchdog's control stream, and
   * one client's ingress.
   */
  private static final int NODE_IMAGES = 6;

  private static final int WATCHDOG_IMAGES = 4;
  private static final long SPARE_BYTES = 4 << 20;

  /** A topology with the default maximum operation length. */
  private static final Topology TOPOLOGY =
      Topology.builder(Topology.Mode.MULTICAST)
          .node(0, "127.0.0.1")
          .node(1, "127.0.0.1")
          .portBase(Group.freePortBase())
          .longestOperation(2048)
          .build();

  @TempDir private Path memory;
  private final List<Throwable> errors = new ArrayList<>();
  private final UnsafeBuffer payload = new UnsafeBuffer(new byte[1 << 20]);
  private boolean isMounted;

  private void mount(int mebibytes) {
    isMounted =
        Program.succeeds("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "test", path());
    assumeTrue(isMounted, "skipped: memory can be mounted by root only");
  }

  private String path() {
    return memory.toString();
  }

  @AfterEach
  void unmount() {
    assertTrue(!isMounted || Program.succeeds("umount", path()));
  }

  private MediaDriverLauncher launch(BufferNeed need) {
    return MediaDriverLauncher.launch(
        new MediaDriverContext()
            .baseDirectory(memory)
            .threadingMode(ThreadingMode.INVOKER)
            .errorHandler(errors::add)
            .bufferNeed(need));
  }

  @Test
  void shouldRefuseANodeThatWouldRunOutOfMemoryLater() throws Exception {
    mount(32);
    String message =
        assertThrows(TransportException.class, () -> launch(BufferNeed.ofNode(TOPOLOGY)))
            .getMessage();
    for (String part : List.of("32 MiB", path(), "--shm-size", "hotpair.aeron.dir")) {
      assertTrue(message.contains(part), message);
    }
    assertEquals(List.of(), TestFiles.list(memory).toList());
  }

  @Test
  void shouldFitInAContainersSharedMemory() throws Exception {
    mount(64);
    launch(BufferNeed.ofNode(TOPOLOGY)).close();
    launch(BufferNeed.ofWatchdog(TOPOLOGY)).close();
    launch(BufferNeed.ofClient(TOPOLOGY)).close();
    assertEquals(List.of(), errors);
  }

  @Test
  void shouldWarnAClientThatMayRunOutOfMemory() throws Exception {
    mount(17);
    launch(BufferNeed.ofClient(TOPOLOGY)).close();
    assertEquals(1, errors.size());
    assertTrue(StorageSpaceException.isStorageSpaceError(errors.get(0)));
    assertTrue(errors.get(0).getMessage().contains("--shm-size"), errors::toString);
  }

  @Test
  @Tag("slow")
  void shouldTakeNoClientsWhoseSparseBuffersCouldFillTheMemory() throws Exception {
    mount(64);
    MediaDriverContext context =
        new MediaDriverContext()
            .baseDirectory(memory)
            .threadingMode(ThreadingMode.INVOKER)
            .clients(8)
            .clientInvoker(false)
            .errorHandler(errors::add);
    try (MediaDriverLauncher node = MediaDriverLauncher.launch(context)) {
      for (int stream = 1; stream <= 5; stream++) {
        assertEquals(null, node.lackForClients());
        node.aeron()
            .addExclusivePublication(
                "aeron:udp?term-length=4m|sparse=true|endpoint=127.0.0.1:9", stream);
      }
      assertTrue(memory.toFile().getUsableSpace() > 32 << 20, "nothing is written yet");
      await("a lack of memory", node::invoke, () -> node.lackForClients() != null);
      assertTrue(node.lackForClients().contains("--shm-size"), node.lackForClients());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void shouldServePeersAndConnectedClientsWhileAClientOpensTooManyStreams(boolean hasKey)
      throws Exception {
    mount(96);
    try (Group group = new Group(TOPOLOGY)) {
      List<WireKey> keys = List.of(new WireKey("", new byte[WireKey.LENGTH]));
      group.useKeys(hasKey ? () -> keys : null);
      TestClient served = new TestClient(group);
      Aeron greedy = group.driver("greedy").aeron();
      group.useMemory(memory, BufferNeed.ofNode(group.topology));
      group.serve(8);
      if (!hasKey) {
        // The receiver then admits a burst of streams before the conductor has created the first.
        group.useThreads(new SleepingMillisIdleStrategy(10));
      }
      TestNode node = new TestNode(group, 0);
      group.useMemory(null, null);
      AnswerPublisher answers = answersTo(node, served);
      group.await(
          "it is served", () -> images(node.driver) == 1 && answer(answers, 1) == SendResult.SENT);

      ChannelSpec ingress = new Channels(group.topology).ingressPublication();
      List<Publication> streams = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        streams.add(greedy.addExclusivePublication(ingress.channel(), ingress.streamId()));
      }
      group.await(
          "streams are refused", () -> node.driver.rejectedDatagrams().count(Reason.CAPACITY) > 80);
      group.await("only six have buffers", () -> images(node.driver) == 6);
      group.await("sessions are refused", () -> node.driver.lackForClients() != null);
      assertEquals(SendResult.BACK_PRESSURED, answer(answers, 1 << 20));
      assertEquals(SendResult.SENT, answer(answers, 1));
      group.await(
          "the client gets the reason",
          () ->
              answer(answers, 1 << 20) == SendResult.BACK_PRESSURED
                  && served.answers.contains("0 TAKES_NOTHING 1 0 0"));
      for (int i = 0; i < 100; i++) {
        node.transport.openAnswers(served.transport.responseChannel(), 1_000 + i);
      }
      TestNode peer = new TestNode(group, 1);
      group.await("the peer's streams are accepted", () -> images(node.driver) == 6 + 4);
      assertTrue(length(node.driver) < 96 << 20);
      peer.kill();

      Program.of("mount", "-o", "remount,size=512m", path()).expect(0);
      group.await(
          "all streams are accepted",
          () -> images(node.driver) == 41 && streams.stream().allMatch(Publication::isConnected));
      group.await("the long answer is sent", () -> answer(answers, 1 << 20) == SendResult.SENT);
    }
  }

  @Test
  void shouldSendALongAnswerAsTheFirstMessageOfAStreamThatHasConnected() {
    try (Group group = new Group(TOPOLOGY)) {
      TestNode node = new TestNode(group, 0);
      TestClient client = new TestClient(group);
      AnswerPublisher first = answersTo(node, client);
      for (int i = 0; i < 2; i++) { // asking for the first stream's state would hide the fault
        AnswerPublisher later = answersTo(node, client);
        group.await("a later stream is open", () -> later.state() == AnswerPublisher.State.OPEN);
      }
      group.await("the answer is sent", () -> answer(first, 100_000) == SendResult.SENT);
      group.await("it arrives", () -> !client.payloads.isEmpty());
      assertEquals(100_000, client.payloads.get(0).length);
    }
  }

  private static AnswerPublisher answersTo(TestNode node, TestClient client) {
    return node.transport.openAnswers(
        client.transport.responseChannel(), client.transport.responseStreamId());
  }

  private SendResult answer(AnswerPublisher answers, int length) {
    return answers.publish(AnswerStatus.OK, 1, 1, 1, payload, 0, length);
  }

  @Test
  void shouldCountOtherDriversAndOtherFiles() throws Exception {
    mount(64);
    Path foreign = Files.write(memory.resolve("foreign"), new byte[1 << 20]);
    SharedMemory own =
        new SharedMemory(Files.createDirectory(memory.resolve("hotpair-own")), MemoryLimit.NONE);
    own.claim(5 << 20);
    BufferNeed need = BufferNeed.ofClient(TOPOLOGY);
    MediaDriverLauncher other = launch(need);
    try (other) {
      assertEquals(need.bytes(), own.claimedByOthers());
      assertEquals(63 << 20, own.capacity());
    }
    Files.delete(foreign);
    assertEquals(0, own.claimedByOthers());
    assertEquals(64 << 20, own.capacity());
  }

  @Test
  void shouldKnowWhatTheStreamsOfEachProcessTake() throws IOException {
    try (Group group = new Group(Topology.Mode.MULTICAST, 2)) {
      TestNode node = new TestNode(group, 0);
      TestNode peer = new TestNode(group, 1);
      MediaDriverLauncher watchdog = group.driver("watchdog");
      new WatchdogTransport(
          watchdog.aeron(),
          group.topology,
          new ControlHandler() {},
          group.rejections,
          ClusterId.common());
      TestClient client = new TestClient(group);
      int stream = client.transport.responseStreamId();
      String channel = client.transport.responseChannel();
      AnswerPublisher answers = node.transport.openAnswers(channel, stream);
      AnswerPublisher others = peer.transport.openAnswers(channel, stream);
      group.await(
          "all are connected",
          () ->
              answers.state() == AnswerPublisher.State.OPEN
                  && others.state() == AnswerPublisher.State.OPEN
                  && images(node.driver) == NODE_IMAGES
                  && images(watchdog) == WATCHDOG_IMAGES);
      assertIsNeeded(BufferNeed.ofNode(group.topology), node.driver);
      assertIsNeeded(BufferNeed.ofWatchdog(group.topology), watchdog);
      assertIsNeeded(BufferNeed.ofClient(group.topology), client.driver);
    }
  }

  private static long images(MediaDriverLauncher driver) {
    return Path.of(driver.directory()).resolve("images").toFile().list().length;
  }

  /** The files are sparse, so their lengths give the memory that they use once fully written. */
  private static long length(MediaDriverLauncher driver) throws IOException {
    long length = 0;
    for (Path file :
        TestFiles.walk(Path.of(driver.directory())).filter(Files::isRegularFile).toList()) {
      length += Files.size(file);
    }
    return length;
  }

  private static void assertIsNeeded(BufferNeed need, MediaDriverLauncher driver)
      throws IOException {
    long length = length(driver);
    assertTrue(
        length <= need.bytes() && length > need.bytes() - SPARE_BYTES,
        need.bytes() + " for " + length);
  }
}
