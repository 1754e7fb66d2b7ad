package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.links.LinkSubscriber;
import io.hotpair.engine.kernel.outputs.LinkConfirmation;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.outputs.OutputRecords;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.journal.record.OutputRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A link's source whose replies the test controls. Output n contains n. */
final class ScriptedSource implements LinkSubscriber.Port {
  static final String NAME = "risk.orders";
  static final long CLUSTER_ID = Lineage.clusterId(5, 1);

  /** The position of each subscription, as number@epoch. */
  final List<String> subscriptions = new ArrayList<>();

  final List<LinkConfirmation> confirmations = new ArrayList<>();
  List<Long> clusterIds = List.of(CLUSTER_ID);
  int rules = ReplicatedState.RULES;
  boolean namesTheDifference = true;
  long first = 1;
  long longNumber;
  int longLength;
  long subscriberId;

  /** The last output that the link has read. */
  long read;

  private final List<Long> epochs = new ArrayList<>(List.of(0L));
  private final Deque<Runnable> replies = new ArrayDeque<>();
  private LinkSubscriber subscriber;

  private long boundId;
  private long answeringId;
  private int ask;

  /** The next output to send, or 0 if the subscription is not served. */
  private long next;

  void feed(LonePrimary target) {
    feed(target, NAME);
  }

  void feed(LonePrimary target, String name) {
    subscriber =
        new LinkSubscriber(
            LinkHolds.newFollowerId(name, (long) subscriptions.size() << 48), "orders", this);
    replies.clear();
    next = 0;
    target.node.links().add(name, subscriber);
  }

  ScriptedSource publish(int count, long epoch) {
    epochs.addAll(Collections.nCopies(count, epoch));
    return this;
  }

  /** Loses the outputs after a number. The restarted nodes check their subscribers again. */
  ScriptedSource loseAfter(int number) {
    epochs.subList(number + 1, epochs.size()).clear();
    ask = 0;
    next = 0;
    return this;
  }

  /** Sends another copy of an output, as a diverged node would. */
  void contradict(long number, long epoch) {
    OutputRecord other = OutputRecords.output(number, epoch, 99);
    reply(
        boundId,
        Reply.Kind.OUTPUT,
        number,
        new UnsafeBuffer(other.encode(), 0, other.recordLength()));
  }

  void reportLast() {
    reply(boundId, Reply.Kind.OUTPUTS_UP_TO, last(), new UnsafeBuffer(0, 0));
  }

  private long last() {
    return epochs.size() - 1;
  }

  private long epochOf(long number) {
    return epochs.get((int) number);
  }

  @Override
  public boolean follow(Subscription.Request request, OutputMerge position) {
    if (request.subscriberId() != subscriberId) {
      subscriberId = request.subscriberId();
      subscriptions.add(position.number() + "@" + position.epoch());
      ask = 0;
      next = 0;
    }
    clusterIds.stream()
        .filter(id -> boundId == 0 || id == boundId)
        .forEach(id -> respond(id, position));
    return true;
  }

  private void respond(long id, OutputMerge position) {
    long number = position.number();
    long epoch = position.epoch();
    if (position.ask() > 0 && number + 1 < first) {
      reply(id, Reply.Kind.OUTPUTS_GONE, first, new UnsafeBuffer(0, 0));
    } else if (position.ask() > 0 && epoch != 0 && (number > last() || epochOf(number) != epoch)) {
      long from = 1 + epochs.stream().skip(1).filter(it -> it <= epoch).count();
      byte[] reason =
          ("history differs from output " + from + " on").getBytes(StandardCharsets.UTF_8);
      reply(
          id, Reply.Kind.OUTPUTS_REFUSED, namesTheDifference ? from : 0, new UnsafeBuffer(reason));
    } else {
      next = position.ask() > ask ? number + 1 : next;
      ask = position.ask();
      reply(id, Reply.Kind.OUTPUTS_UP_TO, last(), new UnsafeBuffer(0, 0));
    }
  }

  private void reply(long fromId, Reply.Kind kind, long number, DirectBuffer payload) {
    Reply reply =
        new Reply()
            .header(
                kind,
                0,
                subscriberId,
                number,
                kind == Reply.Kind.OUTPUTS_GONE ? epochOf(number - 1) : rules)
            .payload(payload, 0, payload.capacity());
    replies.add(() -> {
      answeringId = fromId;
      subscriber.onReply(reply);
    });
  }

  @Override
  public int poll(int limit) {
    if (replies.isEmpty() && next > 0 && next <= last() && clusterIds.contains(boundId)) {
      read = next++;
      OutputRecord output =
          OutputRecords.output(
              read, epochOf(read), epochOf(read - 1), read == longNumber ? longLength : Long.BYTES);
      reply(
          boundId,
          Reply.Kind.OUTPUT,
          read,
          new UnsafeBuffer(output.encode(), 0, output.recordLength()));
    }
    if (replies.isEmpty()) {
      return 0;
    }
    replies.remove().run();
    return 1;
  }

  @Override
  public void confirm(long followerId, LinkConfirmation confirmation) {
    confirmations.add(confirmation);
  }

  @Override
  public long answeringCluster() {
    return answeringId;
  }

  @Override
  public String answeringSource() {
    return "node";
  }

  @Override
  public void bind(long clusterId) {
    boundId = clusterId;
  }

  @Override
  public void unbind() {
    boundId = 0;
  }
}
