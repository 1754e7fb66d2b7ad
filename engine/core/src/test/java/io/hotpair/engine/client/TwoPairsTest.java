package io.hotpair.engine.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.testing.Await;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.AnswerPublisher;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a client on a network with two clusters, whose nodes are minimal fakes. */
class TwoPairsTest implements AnswerListener {
  private static final int PAIR_LENGTH = 600;
  private static final int CLIENT_LENGTH = 4096;

  private final Settings settings =
      Settings.defaults()
          .with(Setting.CHANNEL, "multicast")
          .with(Setting.OPERATION_MAX_LENGTH, CLIENT_LENGTH)
          .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow());
  private final FakeNode red = new FakeNode("red", 0x5ED);
  private final FakeNode blue = new FakeNode("blue", 0xB10E);
  private final List<String> lost = new ArrayList<>();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[CLIENT_LENGTH]);
  private int answers;

  @AfterEach
  void close() {
    CloseHelper.closeAll(red, blue);
  }

  @Test
  void shouldOpenNothingWhereTwoPairsAnswerAndNameBoth() {
    try (HotpairClient client = connect(settings)) {
      await(client, () -> !lost.isEmpty());

      assertFalse(client.isOpen());
      assertEquals(HotpairClient.CLOSED, client.offer(operation, 0, 1));
      String message =
          assertThrows(IllegalStateException.class, () -> client.awaitOpen(1000)).getMessage();
      assertTrue(message.contains("00000000000005ed at 127.0.0.1:"), message);
      assertTrue(message.contains("000000000000b10e at 127.0.0.1:"), message);
      assertEquals(1, lost.size());
      await(client, () -> red.isClosed && blue.isClosed);
    }
  }

  @Test
  void shouldConnectToTheNamedClusterAndUseItsConfiguration() {
    try (HotpairClient client = connect(settings.with(Setting.CLUSTER, "blue"))) {
      await(client, client::isOpen);

      assertEquals(1, client.offer(operation, 0, PAIR_LENGTH));
      await(client, () -> answers == 1);
      String message =
          assertThrows(
                  IllegalArgumentException.class, () -> client.offer(operation, 0, PAIR_LENGTH + 1))
              .getMessage();
      assertTrue(message.contains("hotpair.operation.max.length is 600"), message);
      assertEquals("blue", blue.names.get(0));
      assertTrue(blue.offered > 0);
      assertEquals(0, red.offered);
      assertEquals(List.of(), lost);
    }
  }

  @Test
  void shouldStopWhereTheSecondPairAnswersLate() {
    blue.isLate = true;
    try (HotpairClient client = connect(settings)) {
      await(client, () -> client.isOpen() && blue.openedId != 0);

      await(client, () -> blue.tellOpened() && !lost.isEmpty());
      assertEquals(HotpairClient.CLOSED, client.offer(operation, 0, 1));
      assertTrue(lost.get(0).contains("000000000000b10e"), lost::toString);
    }
  }

  @Test
  void shouldOpenWithTheOnlyPairWhateverItsName() {
    red.close();
    try (HotpairClient client = connect(settings)) {
      await(client, client::isOpen);

      assertEquals(1, client.offer(operation, 0, 1));
      await(client, () -> answers == 1);
    }
  }

  @Test
  @Tag("slow")
  void shouldAskWhetherItsSessionHasEndedWhenProbesAreNotConfirmed() {
    red.close();
    blue.hasForgotten = true;
    try (HotpairClient client = connect(settings)) {
      await(client, () -> !lost.isEmpty());
      assertEquals(List.of("the cluster closed the session"), lost);
    }
  }

  private HotpairClient connect(Settings of) {
    return HotpairClient.connect(new ClientContext().settings(of).listener(this));
  }

  private void await(HotpairClient client, BooleanSupplier condition) {
    Await.BUSY.until(
        () -> "lost: " + lost,
        () -> {
          client.poll();
          red.turn();
          blue.turn();
        },
        condition::getAsBoolean);
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answers++;
  }

  @Override
  public void onSessionLost(String reason) {
    lost.add(reason);
  }

  /**
   * A fake node. It opens a session for any client that does not name another cluster, and answers
   * operations.
   */
  private final class FakeNode implements IngressHandler, AutoCloseable {
    private final String name;
    private final UnsafeBuffer config = new UnsafeBuffer(new byte[5 * Integer.BYTES]);
    private final List<String> names = new ArrayList<>();
    private final MediaDriverLauncher driver;
    private final NodeTransport transport;
    private AnswerPublisher publisher;
    private int offered;
    private boolean isClosed;
    private boolean isLate;
    private boolean hasForgotten;
    private long openedId;

    FakeNode(String name, long clusterId) {
      this.name = name;
      config.putInt(0, 16);
      config.putInt(Integer.BYTES, PAIR_LENGTH);
      config.putInt(2 * Integer.BYTES, Integer.MAX_VALUE);
      config.putInt(4 * Integer.BYTES, ReplicatedState.RULES);
      driver =
          MediaDriverLauncher.launch(
              new MediaDriverContext()
                  .name(name)
                  .threadingMode(ThreadingMode.INVOKER)
                  .errorHandler(Throwable::printStackTrace));
      ClusterId cluster = new ClusterId((other, source) -> {});
      cluster.set(clusterId);
      CatchUpHandler noCatchUp = (a, b, c, d, buffer, offset, length) -> true;
      transport =
          new NodeTransport(
              driver,
              Host.of(settings).topology(),
              0,
              new NodeHandlers(
                  new ControlHandler() {}, (a, buffer, offset, length) -> true, noCatchUp, this),
              new FrameRejections(),
              cluster);
    }

    void turn() {
      if (!driver.aeron().isClosed()) {
        driver.invoke();
        transport.pollIngress(10);
      }
    }

    @Override
    public boolean onSessionOpen(long sessionId, int streamId, String channel, String wanted) {
      names.add(wanted);
      return !(wanted.isEmpty() || wanted.equals(name))
          || onSessionOpen(sessionId, streamId, channel);
    }

    @Override
    public boolean onSessionOpen(long sessionId, int streamId, String channel) {
      if (publisher == null) {
        publisher = transport.openAnswers(channel, streamId);
      }
      openedId = sessionId;
      return isLate || tellOpened();
    }

    boolean tellOpened() {
      publisher.publish(AnswerStatus.SESSION_OPENED, openedId, 0, 0, config, 0, config.capacity());
      return true;
    }

    @Override
    public boolean onOffer(
        long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
      offered++;
      publisher.publish(AnswerStatus.OK, sessionId, clientSequence, 1, buffer, offset, length);
      publisher.flush();
      return true;
    }

    @Override
    public boolean onSessionCheck(long sessionId, int streamId, String channel) {
      if (hasForgotten) {
        publisher.publish(AnswerStatus.SESSION_CLOSED, sessionId, 0, 0, config, 0, 0);
      }
      return true;
    }

    @Override
    public boolean onKeepAlive(long sessionId) {
      return true;
    }

    @Override
    public boolean onSessionClose(long sessionId) {
      isClosed = true;
      return true;
    }

    @Override
    public void close() {
      CloseHelper.closeAll(transport, driver);
    }
  }
}
