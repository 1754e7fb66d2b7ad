package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.state.LinkSession;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SessionTimeoutsTest {
  private static final long TIMEOUT_NS = 100;
  private static final long REMOTE = 5;
  private static final long LIVE = -7;
  private static final long OF_ANOTHER_PROCESS = -8;

  private final ClientSequences sessions = new ClientSequences();
  private final SessionTimeouts timeouts = new SessionTimeouts(sessions, id -> id == LIVE);

  private Set<Long> expiredAt(long nowNs, boolean hasRoom) {
    Set<Long> expired = new HashSet<>();
    timeouts.onTime(nowNs);
    timeouts.expire(TIMEOUT_NS, id -> expired.add(id) && hasRoom);
    return expired;
  }

  @Test
  void shouldExpireASilentSessionUntilItIsClosed() {
    timeouts.onTime(1000);
    timeouts.restart(REMOTE);
    assertEquals(Set.of(), expiredAt(1100, true));
    assertEquals(Set.of(REMOTE), expiredAt(1101, false));
    assertEquals(Set.of(REMOTE), expiredAt(1102, true));
    assertEquals(Set.of(), expiredAt(1103, true));
  }

  @Test
  void shouldForgetOnlyClosedSessions() {
    sessions.restore(REMOTE, 0);
    timeouts.restart(REMOTE);
    timeouts.restart(REMOTE + 1);
    timeouts.forgetClosed();
    assertEquals(Set.of(REMOTE), expiredAt(1000, true));
  }

  @Test
  void shouldExpireNeitherALinkNorALiveClientInThisProcess() {
    LongStream.of(LinkSession.idOf("source"), LIVE, OF_ANOTHER_PROCESS)
        .forEach(id -> sessions.restore(id, 0));
    assertEquals(Set.of(), expiredAt(1000, true));
    assertEquals(Set.of(OF_ANOTHER_PROCESS), expiredAt(1101, true));
  }
}
