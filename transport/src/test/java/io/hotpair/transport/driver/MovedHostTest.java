package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.ThreadingMode;
import io.hotpair.transport.Group;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A host returns with the same name but a new address, as is common in clouds. */
class MovedHostTest {
  private static final long TIMEOUT_NS = 20_000_000_000L;
  private static final String HOST = "node-b.test";

  /** Longer than Aeron waits before it resolves a silent destination again. */
  private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(6);

  private final List<String> errors = new ArrayList<>();
  private final AtomicInteger lastNumber = new AtomicInteger(1);
  private final AtomicLong skippedNs = new AtomicLong();
  private final int portBase = Group.freePortBase();

  private Topology topology(String hostOfB) {
    return Topology.builder(Topology.Mode.UNICAST)
        .portBase(portBase)
        .node(0, "127.0.0.1")
        .node(1, hostOfB)
        .build();
  }

  private MediaDriverLauncher driver(String name) {
    MediaDriverContext context =
        new MediaDriverContext()
            .name(name)
            .threadingMode(ThreadingMode.INVOKER)
            .errorHandler(error -> errors.add(error.getMessage()));
    context.hostLookup =
        host ->
            new InetAddress[] {
              InetAddress.getByAddress(host, new byte[] {127, 0, 0, (byte) lastNumber.get()})
            };
    context.driverAdjustment(driver -> driver.nanoClock(() -> System.nanoTime() + skippedNs.get()));
    return MediaDriverLauncher.launch(context);
  }

  @Test
  void shouldReachAMovedHostByItsName() {
    FrameRejections rejections = new FrameRejections();
    try (MediaDriverLauncher driver = driver("a");
        NodeTransport a =
            new NodeTransport(
                driver,
                topology(HOST),
                0,
                new NodeHandlers(null, null, null, null),
                rejections,
                ClusterId.common())) {
      hearAt("127.0.0.1", driver, a);
      lastNumber.set(7);
      skippedNs.addAndGet(SILENCE_NS);
      hearAt("127.0.0.7", driver, a);
    }
    assertEquals(List.of("host node-b.test has the address 127.0.0.7"), errors);
  }

  /** Runs node B at the given address until B has received a message from node A. */
  private void hearAt(String address, MediaDriverLauncher driver, NodeTransport a) {
    AtomicInteger heard = new AtomicInteger();
    ControlHandler handler =
        new ControlHandler() {
          @Override
          public void onAck(int id, long incarnation, long epoch, long held, long committed) {
            heard.incrementAndGet();
          }
        };
    NodeHandlers handlers = new NodeHandlers(handler, null, null, null);
    try (MediaDriverLauncher otherDriver = driver("b");
        NodeTransport b =
            new NodeTransport(
                otherDriver,
                topology(address),
                1,
                handlers,
                new FrameRejections(),
                ClusterId.common())) {
      long startNs = System.nanoTime();
      for (int turn = 0; heard.get() == 0; turn++) {
        driver.invokeInARow();
        otherDriver.invokeInARow();
        a.acks().ack(0, 1, 2, 3, 4);
        b.pollControl(10);
        if (turn % 1000 == 999) {
          skippedNs.addAndGet(SILENCE_NS);
        }
        assertTrue(System.nanoTime() - startNs < TIMEOUT_NS, "not heard at " + address);
      }
    }
  }
}
