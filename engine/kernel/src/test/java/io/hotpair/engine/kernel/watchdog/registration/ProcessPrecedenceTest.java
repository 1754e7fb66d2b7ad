package io.hotpair.engine.kernel.watchdog.registration;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.FakeCluster;
import io.hotpair.engine.kernel.watchdog.MemoryRegister;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three processes of node 1: the member 5, 7 in another directory, and 8 in that of the member. */
class ProcessPrecedenceTest {
  private static final long NOW_NS = 1_000_000_000;
  private static final long LATER_NS = 2 * NOW_NS;
  private static final Member OTHER = new Member(0, 2);
  private static final View WITH_IT = new View(3, 1, 0, List.of(OTHER, new Member(1, 5)));
  private static final View WITHOUT_IT = new View(4, 1, 0, List.of(OTHER));

  private final MemoryRegister register = new MemoryRegister(0, 1);
  private final ProcessPrecedence precedence = new ProcessPrecedence(register);

  ProcessPrecedenceTest() {
    register.keep(
        register
            .metadata()
            .with(List.of(registration(5, 10), registration(7, 11), registration(8, 10))));
  }

  private static ProcessRegistration registration(long incarnation, long inode) {
    StorageIdentity storage =
        new StorageIdentity("machine", "boot", "10.0.0.1", 1, inode, 3, false, "node 1");
    return new ProcessRegistration(new Member(1, incarnation), storage);
  }

  private static NodeWatch heardAs(long incarnation) {
    NodeWatch node = new NodeWatch(1, FakeCluster.timings(), NOW_NS);
    node.onNewIncarnation(
        new NodeReport().from(1, NodeRole.HOT, incarnation).beat(1, 1), NOW_NS, NOW_NS);
    return node;
  }

  @Test
  void shouldPreferTheMemberWhileItSendsHeartbeats() {
    assertFalse(precedence.counts(heardAs(5), 7, WITH_IT, NOW_NS));
    assertTrue(precedence.counts(heardAs(5), 7, WITH_IT, LATER_NS), "the member is silent");
    assertTrue(precedence.counts(heardAs(7), 5, WITH_IT, NOW_NS), "it speaks again");
  }

  @Test
  void shouldTakeTheMemberForDeadOnceItsDirectoryIsTakenOver() {
    assertTrue(precedence.counts(heardAs(5), 8, WITH_IT, NOW_NS));
    assertFalse(precedence.counts(heardAs(8), 5, WITH_IT, NOW_NS));
  }

  @Test
  void shouldListenToTheLatestOfANodeThatIsNoMember() {
    assertTrue(precedence.counts(heardAs(5), 7, WITHOUT_IT, NOW_NS));
    assertFalse(precedence.counts(heardAs(7), 5, WITHOUT_IT, NOW_NS));
  }

  @Test
  void shouldIgnoreAReplacedProcessWhoseDirectoryIsUnknown() {
    NodeWatch unheard = new NodeWatch(1, FakeCluster.timings(), NOW_NS);
    assertFalse(precedence.counts(unheard, 4, View.NONE, NOW_NS));
    assertTrue(precedence.counts(unheard, 5, View.NONE, NOW_NS), "its place is known");
  }

  @Test
  void shouldIgnoreAProcessRegisteredOnlyBeforeTheRegisterMoved() {
    assertTrue(precedence.counts(heardAs(8), 9, WITHOUT_IT, NOW_NS));
    register.takeOver(2L << 32, 7, register.read(), List.of(), register.metadata());
    assertFalse(precedence.counts(heardAs(8), 9, WITHOUT_IT, NOW_NS));
  }
}
