package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.ErrorCode;
import io.aeron.exceptions.RegistrationException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.Topology;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

/** Tests a media driver with its own threads, which closes sockets asynchronously. */
class ClosingSocketTest {
  private final ReentrantLock receiving = new ReentrantLock();

  /**
   * Blocks the driver's receiver thread while the test holds the lock, so that it closes no
   * sockets.
   */
  private final class Lockable implements IdleStrategy {
    @Override
    public void idle(int workCount) {
      idle();
    }

    @Override
    public void idle() {
      receiving.lock();
      receiving.unlock();
      Thread.yield();
    }

    @Override
    public void reset() {}
  }

  @Test
  void shouldReopenIngressOnceThePreviousSocketIsClosed() {
    try (Group group = new Group(Topology.Mode.UNICAST, 1)) {
      group.useThreads(new Lockable());
      TestNode node = new TestNode(group, 0);
      ChannelSpec socket = new Channels(group.topology).ingressSubscription(0);
      receiving.lock();
      try {
        group.await("the receiver has no turn", receiving::hasQueuedThreads);
        node.transport.hearClients(false);
        node.transport.hearClients(true);
        // The driver handles this request after the node's request, and refuses both for the same
        // reason.
        RegistrationException refusal =
            assertThrows(
                RegistrationException.class,
                () -> node.driver.aeron().addSubscription(socket.channel(), socket.streamId()));
        assertEquals(ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE, refusal.errorCode());
        node.poll();
      } finally {
        receiving.unlock();
      }
      TestClient client = new TestClient(group);
      group.await(
          "it hears",
          () -> {
            client.transport.ingress().keepAlive(7);
            return node.ingress.contains("alive 7");
          });
    }
  }
}
