package io.hotpair.engine.kernel.node.links;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which cluster a link takes as its source, with scripted replies and time. */
class LinkSubscriberTest implements LinkSubscriber.Port, OutputMerge.Taker {
  private static final long ID = 7;
  private static final long STEP_MS = 10;

  private final LinkSubscriber link = new LinkSubscriber(ID, "orders", this);
  private final List<String> stops = new ArrayList<>();
  private final Deque<Long> replies = new ArrayDeque<>();
  private List<Long> running = List.of();
  private long boundId;
  private long nowNs;

  @BeforeEach
  void subscribe() {
    link.follow(0, 0, this);
  }

  @Test
  void shouldStopIfTwoClustersRespond() {
    run(100, 1L, 2L);

    assertEquals(0, link.clusterId());
    assertContains(stops.get(0), "2 clusters respond");
  }

  @Test
  void shouldNeverSwitchToAClusterThatReplacesItsSource() {
    run(100, 1L);
    run(10_000, 2L);

    assertEquals(1, link.clusterId());
    assertContains(stops.get(0), "0000000000000002 has replaced", "0000000000000001");
  }

  @Test
  void shouldStayWithASourceThatReturnsBesideAnotherCluster() {
    run(100, 1L);
    run(5_000, 2L);
    assertEquals(0, boundId, "it searches");

    run(10_000, 2L, 1L);

    assertEquals(1, boundId);
    assertEquals(List.of(), stops);
  }

  private void run(long ms, Long... clusterIds) {
    running = List.of(clusterIds);
    for (long passed = 0; passed < ms; passed += STEP_MS) {
      nowNs += TimeUnit.MILLISECONDS.toNanos(STEP_MS);
      link.poll(nowNs);
    }
  }

  @Override
  public boolean follow(Subscription.Request request, OutputMerge position) {
    running.stream().filter(id -> boundId == 0 || boundId == id).forEach(replies::add);
    return true;
  }

  @Override
  public int poll(int limit) {
    if (replies.isEmpty()) {
      return 0;
    }
    link.onReply(new Reply().header(Reply.Kind.OUTPUTS_UP_TO, 0, ID, 0, 0));
    replies.remove();
    return 1;
  }

  @Override
  public long answeringCluster() {
    return replies.element();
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

  @Override
  public void onOutput(OutputRecord output) {
    throw new AssertionError("no cluster has outputs");
  }

  @Override
  public boolean onGone(long from, long to) {
    return false;
  }

  @Override
  public void onStopped(String reason) {
    stops.add(reason);
  }
}
