package io.hotpair.transport.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.Reassembly;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerBatcher;
import io.hotpair.transport.message.AnswerWriter;
import io.hotpair.transport.message.FrameReceiver;
import io.hotpair.transport.message.IngressAdapter;
import io.hotpair.transport.message.Recipients;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.KeepAliveDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.OfferBatchDecoder;
import io.hotpair.transport.sbe.SessionCloseDecoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Runs two clients on one set of streams, without a network. A frame takes 128 bytes of an inbox.
 */
class SharedStreamsTest {
  private static final UnsafeBuffer EMPTY = new UnsafeBuffer(new byte[0]);

  private final ClusterId cluster = ClusterId.common();
  private final FrameRejections rejections = new FrameRejections();
  private final Queue<UnsafeBuffer> toClients = new ArrayDeque<>();
  private final Recipients recipients = new Recipients(() -> this.nowNs);
  private final FrameReceiver node =
      new FrameReceiver(new IngressAdapter(null, rejections, cluster, null, recipients));
  private final SharedStreams streams =
      new SharedStreams(
          reassembly -> new Network(),
          rejections,
          new SharedStreams.Limits(4 * 128, 10 * 128, 16 * 128),
          () -> this.nowNs);
  private final Client slow = new Client(1);
  private final Client fast = new Client(2);
  private long nowNs;
  private boolean isClosed;

  /** How many more frames the stream to the nodes takes. */
  private int room = Integer.MAX_VALUE;

  private Consumer<UnsafeBuffer> toNodes = frame -> node.receive(cluster.get(), frame);

  private final class Client {
    final List<Long> received = new ArrayList<>();
    final AnswerWriter fromNode =
        new AnswerWriter(new AnswerBatcher(0, new Sink(toClients::add, () -> true)), recipients);
    final ClientTransport transport;
    final long id;
    Runnable onAnswer = () -> {};
    long sent;
    int wakeUps;

    Client(long id) {
      this.id = id;
      transport =
          new ClientTransport(
              streams,
              (nodeId, status, recipientId, number, sequence, buffer, offset, length) -> {
                received.add(number);
                onAnswer.run();
              },
              rejections,
              cluster,
              () -> wakeUps++);
      transport.receiveFor(id);
    }

    /** The node tries to send, and the driver polls after each try. Returns how many were sent. */
    long send(int count) {
      long before = sent;
      for (int i = 0; i < count; i++) {
        sent +=
            fromNode.publish(AnswerStatus.OK, id, sent + 1, 0, EMPTY, 0, 0) == SendResult.SENT
                ? 1
                : 0;
        fromNode.flush();
        streams.poll(10);
      }
      return sent - before;
    }

    void assertReceivedUpTo(long last) {
      transport.poll(100);
      assertEquals(LongStream.rangeClosed(1, last).boxed().toList(), received);
    }
  }

  @Test
  void shouldPauseAClientThatIsNotPolledAndServeTheOther() {

    assertEquals(5, slow.send(100), "one frame was in flight");
    for (int i = 1; i <= 20; i++) {
      nowNs += Recipients.PAUSE_NS / 4;
      assertEquals(3, fast.send(3));
      fast.assertReceivedUpTo(3L * i);
      assertEquals(0, slow.send(1), "the pause is repeated in time");
    }
    assertEquals(List.of(5, 60), List.of(slow.wakeUps, fast.wakeUps));

    slow.assertReceivedUpTo(5);
    assertEquals(2, slow.send(2));
    slow.assertReceivedUpTo(7);
  }

  @Test
  void shouldBoundTheInboxesIfThePausesAreLost() {
    toNodes = frame -> {};
    assertEquals(100, slow.send(100));
    assertEquals(100, fast.send(100));
    Client third = new Client(3);
    third.send(100);

    slow.assertReceivedUpTo(10);
    fast.assertReceivedUpTo(6); // the total is reached
    third.assertReceivedUpTo(4); // an inbox always gets its share
    assertEquals(0, rejections.total());
  }

  @Test
  void shouldLetAListenerPollAnotherClient() {
    slow.onAnswer =
        () -> {
          fast.send(1);
          fast.transport.poll(100);
        };
    slow.send(3);
    slow.assertReceivedUpTo(3);
    fast.assertReceivedUpTo(3);
  }

  @Test
  void shouldFreeAClosedClientsFramesAndCloseWithTheLastClient() {
    toNodes = frame -> {}; // no pause arrives
    slow.send(10);
    slow.transport.close();
    slow.transport.close();
    slow.send(10);
    fast.send(10);
    fast.assertReceivedUpTo(10);
    assertFalse(isClosed);
    fast.transport.close();
    assertTrue(isClosed);
  }

  @Test
  void shouldSendRefusedSessionMessagesFirstEvenAfterTheirClientHasLeft() {
    List<Integer> templates = new ArrayList<>();
    toNodes = frame -> templates.add(new MessageHeaderDecoder().wrap(frame, 0).templateId());
    room = 0;
    slow.transport.ingress().keepAlive(1);
    slow.transport.ingress().offerInBatch(1, 1, EMPTY, 0, 0);
    slow.transport.ingress().keepAlive(1);
    slow.transport.ingress().sessionClose(1);
    assertFalse(slow.transport.wouldDropFrames());
    slow.transport.close();
    assertTrue(fast.transport.wouldDropFrames());

    room = 1;
    assertEquals(SendResult.BACK_PRESSURED, fast.transport.ingress().offer(2, 1, EMPTY, 0, 0));
    room = 10;
    streams.poll(1);
    assertEquals(
        List.of(
            KeepAliveDecoder.TEMPLATE_ID,
            OfferBatchDecoder.TEMPLATE_ID,
            SessionCloseDecoder.TEMPLATE_ID),
        templates);
  }

  private final class Network implements ClientStreams {
    @Override
    public FrameSink ingress(ClusterId id) {
      return new Sink(frame -> toNodes.accept(frame), () -> room > 0 && room-- > 0);
    }

    @Override
    public FrameSink toObserver(int observerId, int length, ClusterId id) {
      return ingress(id);
    }

    @Override
    public void carryOperations(int length) {}

    @Override
    public String responseChannel() {
      return "";
    }

    @Override
    public int responseStreamId() {
      return 0;
    }

    @Override
    public int poll(Reassembly handler, int limit) {
      int count = Math.min(limit, toClients.size());
      for (int i = 0; i < count; i++) {
        new FrameReceiver(handler).receive(cluster.get(), toClients.remove());
      }
      return count;
    }

    @Override
    public void onError(RuntimeException error) {
      throw error;
    }

    @Override
    public boolean isOneWay() {
      return false;
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private record Sink(Consumer<UnsafeBuffer> receiver, BooleanSupplier hasRoom)
      implements FrameSink {
    @Override
    public SendResult offer(DirectBuffer frame, int offset, int length) {
      return offer(frame, 0, frame, offset, length);
    }

    @Override
    public SendResult offer(
        DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
      if (!hasRoom.getAsBoolean()) {
        return SendResult.BACK_PRESSURED;
      }
      UnsafeBuffer frame = new UnsafeBuffer(new byte[prefixLength + length]);
      frame.putBytes(0, prefix, 0, prefixLength);
      frame.putBytes(prefixLength, payload, offset, length);
      receiver.accept(frame);
      return SendResult.SENT;
    }

    @Override
    public int maxPayloadLength() {
      return 1_344;
    }

    @Override
    public int termLength() {
      return 1 << 16;
    }

    @Override
    public long position() {
      return 0;
    }

    @Override
    public void close() {}
  }
}
