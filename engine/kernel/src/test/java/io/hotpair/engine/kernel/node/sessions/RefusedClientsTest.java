package io.hotpair.engine.kernel.node.sessions;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ring.RefusalCause;
import io.hotpair.engine.kernel.state.AnswerChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Tests refusals on channels that take seconds to connect, as those of an overloaded node do. */
class RefusedClientsTest {
  private final List<String> events = new ArrayList<>();
  private long nowNs;

  @Test
  void shouldDeliverARefusalOnAChannelThatConnectsSlowly() {
    RefusedClients refused = withChannelsThatConnectAfter(SECONDS.toNanos(5));
    for (int second = 0; second <= 5; second++) {
      nowNs = SECONDS.toNanos(second);
      refused.refuse(7, RefusalCause.SESSION_LIMIT, 1, "");
      refused.poll();
    }
    assertEquals(List.of("SESSION_REFUSED 7", "closed"), events);
  }

  @Test
  void shouldCloseAChannelThatNeverConnects() {
    RefusedClients refused = withChannelsThatConnectAfter(Long.MAX_VALUE);
    refused.refuse(7, RefusalCause.SESSION_LIMIT, 1, "");
    nowNs = SECONDS.toNanos(60);
    refused.poll();
    assertEquals(List.of("closed"), events);
  }

  @Test
  void shouldReachEveryClientOfACrowd() {
    RefusedClients refused = withChannelsThatConnectAfter(SECONDS.toNanos(1));
    Set<String> told = new HashSet<>();
    for (int second = 0; second < 40; second++) {
      nowNs = SECONDS.toNanos(second);
      for (int id = 1025; id <= 3000; id++) {
        if (!told.contains("SESSION_REFUSED " + id)) {
          refused.refuse(id, RefusalCause.SESSION_LIMIT, 1, "");
        }
      }
      refused.poll();
      told.addAll(events);
    }
    told.remove("closed");
    assertEquals(3000 - 1024, told.size());
  }

  private RefusedClients withChannelsThatConnectAfter(long delayNs) {
    return new RefusedClients(
        (streamId, channel) -> new SlowChannel(delayNs),
        new HostConditions(),
        () -> nowNs,
        Capacities.PRODUCTION.get(Capacity.REFUSED_CLIENTS));
  }

  private final class SlowChannel implements AnswerChannel {
    private final long openedNs = nowNs;
    private final long delayNs;

    SlowChannel(long delayNs) {
      this.delayNs = delayNs;
    }

    @Override
    public Result send(
        Status status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      if (nowNs - openedNs < delayNs) {
        return Result.NOT_CONNECTED;
      }
      events.add(status + " " + sessionId);
      return Result.SENT;
    }

    @Override
    public void close() {
      events.add("closed");
    }
  }
}
