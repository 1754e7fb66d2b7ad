package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.ProducerQueues;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.testing.Race;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("lincheck")
class RingIngressRaceTest {
  private static final int INTERLEAVINGS = 1_000;

  /** The parts of a primary that an ingress uses. */
  abstract static class Rig extends Race implements InProcessAnswers {
    final OperationRing ring = TestRings.of(8, 8);
    final ProducerQueues producers = new ProducerQueues(ring);
    final SharedRole role = new SharedRole();
    final InProcessClients clients = new InProcessClients();
    final List<String> calls = new ArrayList<>();

    Rig() {
      role.set(NodeRole.PRIMARY, 1, true, true);
    }

    InProcessIngress open(long sessionId) {
      return new RingIngress(
          ring, producers, role, new HostConditions(), clients, sessionId, this, () -> {});
    }

    @Override
    public synchronized void onAnswer(
        long number, long sequence, DirectBuffer buffer, int offset, int length) {
      calls.add("answer " + number);
    }

    @Override
    public synchronized void onDropped(long number) {
      calls.add("dropped " + number);
    }

    @Override
    public synchronized void onUnknown(long number) {
      calls.add("unknown " + number);
    }
  }

  private static void offer(InProcessIngress ingress) {
    if (ingress.tryClaim(0) == InProcessIngress.CLAIMED) {
      ingress.commit();
    }
  }

  @Test
  void shouldLeaveTheReservedSlotsFree() throws Exception {
    new LastSlot().check(INTERLEAVINGS);
  }

  public static final class LastSlot extends Rig {
    private final long limit = ring.freeForClients();

    public LastSlot() {
      InProcessIngress first = open(-1);
      InProcessIngress second = open(-2);
      offer(first);
      offer(second);
      SlotPublisher remote = new SlotPublisher(ring);
      while (ring.freeForClients() > 1) {
        remote.sessionClose(1, 0, CloseReason.CLIENT);
      }
      threads(() -> offer(first), () -> offer(second), producers::poll);
    }

    @Override
    protected void verify() {
      producers.poll();
      assertEquals(limit, ring.lastPublished() + 1);
    }
  }

  @Test
  void shouldReportACommitAsDroppedOnceIfTheNodeStopsMeanwhile() throws Exception {
    new Stop().check(INTERLEAVINGS);
  }

  public static final class Stop extends Rig {

    public Stop() {
      InProcessIngress ingress = open(-1);
      assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(0));
      threads(
          () -> {
            ingress.commit();
            ingress.close();
          },
          () -> {
            producers.poll();
            role.stop();
            clients.end(ring);
          });
    }

    @Override
    protected void verify() {
      assertEquals(List.of("dropped 1"), calls);
      assertFalse(clients.hasPending());
    }
  }

  @Test
  void shouldGiveOneCallbackIfASnapshotReplacesTheStateDuringACommit() throws Exception {
    new Snapshot().check(INTERLEAVINGS);
  }

  public static final class Snapshot extends Rig {

    public Snapshot() {
      InProcessIngress ingress = open(-1);
      threads(() -> offer(ingress), clients::onStateReplaced);
    }

    @Override
    protected void verify() {
      clients.client(-1).onDropped(1);
      assertEquals(1, calls.size());
      assertFalse(clients.hasPending());
    }
  }

  @Test
  void shouldForgetAClientThatClosesWhileItsSessionEnds() throws Exception {
    new Close().check(INTERLEAVINGS);
  }

  public static final class Close extends Rig {

    public Close() {
      InProcessIngress ingress = open(-1);
      offer(ingress);
      threads(
          ingress::close,
          () -> {
            clients.client(-1).onDropped(1);
            clients.onClosed(-1);
          });
    }

    @Override
    protected void verify() {
      assertEquals(List.of("dropped 1"), calls);
      assertNull(clients.client(-1));
    }
  }
}
