package io.hotpair.engine.kernel.watchdog.status;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockerTextsTest {
  private static final StorageIdentity SERVED =
      new StorageIdentity("a", "a", "a", 1, 1, 7, false, "process 10 on a");
  private static final StorageIdentity MOVED =
      new StorageIdentity("b", "b", "b", 1, 1, 7, false, "process 20 on b");
  private static final List<AwaitedNode> AWAITED = List.of(new AwaitedNode(1, 5, SERVED, MOVED));

  private static final List<Blocker> ALL =
      Stream.of(
              new Reason.FirstStartIncomplete(List.of(1)),
              new Reason.MembersMissing(List.of(1)),
              new Reason.NodesUnresponsive(List.of(1)),
              new Reason.PromisesMissing(List.of(1)),
              new Reason.MembersUnlisted(List.of(1)),
              new Reason.DirectoryRecreated(1, SERVED),
              new Reason.DirectoryRolledBack(1, SERVED, 3, 4),
              new Reason.JournalTooShort(1, SERVED, Position.START, 0, new Position(1, 9), false),
              new Reason.JournalTooShort(1, SERVED, Position.START, 2, new Position(1, 9), true),
              new Reason.RegisterMissing(),
              new Reason.NoStoredView(),
              new Reason.RegisterMoved(4),
              new Reason.RegisterSuperseded(),
              new Reason.TimelineConflict(
                  new Timeline(7, List.of()), 1, new Timeline(9, List.of())),
              new Reason.RegisterBehind(View.NONE, 1, 4, 2),
              new Reason.JournalWithoutRegister(1, new Position(1, 9)),
              new Reason.WireUnsupported(new WireVersions(5, 6), 4))
          .map(reason -> Blocker.of(reason, AWAITED))
          .toList();

  /** The compiler does not check that the texts cover these sealed types. */
  @Test
  void shouldHaveATextAndARunbookForEveryReasonAndRemedy() {
    assertEquals(
        Set.of(Reason.class.getPermittedSubclasses()),
        ALL.stream().map(blocker -> blocker.reason().getClass()).collect(toSet()));
    assertEquals(
        Set.of(Remedy.class.getPermittedSubclasses()),
        ALL.stream()
            .flatMap(each -> each.remedies().stream())
            .map(Remedy::getClass)
            .collect(toSet()));
    for (Blocker blocker : ALL) {
      assertEquals(blocker.reason().code(), NoticeCode.of(BlockerTexts.describe(blocker)).name());
    }
  }

  @Test
  void shouldGiveStateImpactAndTheSafestRemedyFirst() {
    assertEquals(
        "MEMBERS_MISSING: All members of the last view have stopped. The restart is waiting for"
            + " node 1, which may have committed operations that no other node has. The cluster is"
            + " not serving. Node 1 last served as process 10 on a, but is running as process 20 on"
            + " b: restart it in its original directory, with its volume mounted. If the data of"
            + " node 1 has moved, and nothing runs at the old location, run 'hotpair accept' on the"
            + " watchdog's host. With a backup, all operations committed after it are LOST. As a"
            + " last resort, which can LOSE committed operations, run 'hotpair promote' on the"
            + " watchdog's host.",
        BlockerTexts.describe(Blocker.of(new Reason.MembersMissing(List.of(1)), AWAITED)));
  }
}
