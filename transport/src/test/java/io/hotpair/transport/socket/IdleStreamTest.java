package io.hotpair.transport.socket;

import static io.aeron.driver.status.SystemCounterDescriptor.HEARTBEATS_RECEIVED;
import static io.aeron.driver.status.SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.DefaultReceiveChannelEndpointSupplier;
import io.aeron.driver.DefaultSendChannelEndpointSupplier;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An idle stream stays connected, with the heartbeat rate that is intended for its kind. */
class IdleStreamTest {
  private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long SILENCE_S = 10;
  private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(SILENCE_S);

  /** The simulated clock of both drivers, which machine pauses do not affect. */
  private long nowNs = 1;

  private MediaDriverLauncher hearing;
  private MediaDriverLauncher speaking;
  private Subscription heard;
  private ExclusivePublication silent;
  private int ended;

  @AfterEach
  void close() {
    CloseHelper.closeAll(hearing, speaking);
  }

  /**
   * At Aeron's normal rate, this test sees a heartbeat every 110 ms and a status message every 160
   * ms.
   */
  @ParameterizedTest
  @CsvSource({
    "RECORDS, false, false, 9, 6",
    "INGRESS, false, false, 9, 1",
    "ANSWERS, false, false, 1, 1",
    "ANSWERS, true, false, 9, 6",
    "ANSWERS, false, true, 9, 6",
    "INGRESS, false, true, 9, 6"
  })
  void shouldStayConnectedWhileIdle(
      StreamKind kind,
      boolean isHearingPlain,
      boolean isSpeakingPlain,
      int heartbeatsASecond,
      int reportsASecond) {
    connect(kind, isHearingPlain, isSpeakingPlain);
    staySilent();
    long heartbeats = count(hearing, HEARTBEATS_RECEIVED);
    long reports = count(speaking, STATUS_MESSAGES_RECEIVED);

    staySilent();

    assertEquals(0, ended, "the receiver has not given it up");
    assertEquals(heartbeatsASecond, perSecond(count(hearing, HEARTBEATS_RECEIVED) - heartbeats));
    assertEquals(reportsASecond, perSecond(count(speaking, STATUS_MESSAGES_RECEIVED) - reports));
  }

  /** Otherwise the loss of the last answer would be detected only a second later. */
  @Test
  void shouldRepeatHeartbeatsPromptlyAfterNewData() {
    connect(StreamKind.ANSWERS, false, false);
    staySilent();
    assertTrue(silent.offer(new UnsafeBuffer(new byte[8])) > 0);
    long heartbeats = count(hearing, HEARTBEATS_RECEIVED);

    for (long endNs = nowNs + IdleSignals.INTERVAL_NS / 2; nowNs < endNs; ) {
      turn(speaking, hearing);
    }

    assertEquals(IdleSignals.REPEATS, count(hearing, HEARTBEATS_RECEIVED) - heartbeats);
  }

  /**
   * The long timeout applies only to answer streams, regardless of which stream was created last.
   */
  @Test
  void shouldTimeOutIngressAsQuicklyAsANodesStream() {
    connect(StreamKind.ANSWERS, false, false);
    open(StreamKind.INGRESS);
    long stoppedNs = nowNs;

    turnUntil(() -> ended > 0, hearing);

    assertTrue(nowNs - stoppedNs < IdleSignals.TIMEOUT_NS, "after " + (nowNs - stoppedNs));
    assertEquals(0, heard.imageCount());
    assertEquals(1, ended);
  }

  private void connect(StreamKind kind, boolean isHearingPlain, boolean isSpeakingPlain) {
    hearing = launch("hearing", isHearingPlain);
    speaking = launch("speaking", isSpeakingPlain);
    open(kind);
  }

  private void open(StreamKind kind) {
    String channel = "aeron:udp?endpoint=127.0.0.1:0";
    heard = hearing.aeron().addSubscription(channel, kind.streamId(), any -> {}, any -> ended++);
    turnUntil(() -> heard.resolvedEndpoint() != null, hearing, speaking);
    silent =
        speaking
            .aeron()
            .addExclusivePublication(
                "aeron:udp?term-length=64k|endpoint=" + heard.resolvedEndpoint(), kind.streamId());
    turnUntil(() -> heard.isConnected() && silent.isConnected(), hearing, speaking);
  }

  /** Launches a driver. A plain driver uses Aeron's own endpoints, like an external driver. */
  private MediaDriverLauncher launch(String name, boolean isPlain) {
    MediaDriverContext context =
        new MediaDriverContext()
            .name(name)
            .threadingMode(ThreadingMode.INVOKER)
            .errorHandler(Throwable::printStackTrace);
    context.driverAdjustment(driver -> {
      if (isPlain) {
        driver
            .sendChannelEndpointSupplier(new DefaultSendChannelEndpointSupplier())
            .receiveChannelEndpointSupplier(new DefaultReceiveChannelEndpointSupplier());
      }
      return driver.nanoClock(() -> nowNs);
    });
    return MediaDriverLauncher.launch(context);
  }

  private void staySilent() {
    for (long endNs = nowNs + SILENCE_NS; nowNs < endNs; ) {
      turn(hearing, speaking);
      assertTrue(silent.isConnected(), "the sender thinks that it is heard");
    }
  }

  private static long count(MediaDriverLauncher driver, SystemCounterDescriptor counter) {
    return driver.aeron().countersReader().getCounterValue(counter.id());
  }

  private static long perSecond(long count) {
    return Math.round((double) count / SILENCE_S);
  }

  private void turnUntil(BooleanSupplier condition, MediaDriverLauncher... drivers) {
    long endNs = nowNs + SILENCE_NS;
    while (!condition.getAsBoolean()) {
      assertTrue(nowNs < endNs, "not within " + SILENCE_NS + " ns");
      turn(drivers);
    }
  }

  private void turn(MediaDriverLauncher... drivers) {
    nowNs += TURN_NS;
    for (MediaDriverLauncher driver : drivers) {
      driver.invoke();
    }
  }
}
