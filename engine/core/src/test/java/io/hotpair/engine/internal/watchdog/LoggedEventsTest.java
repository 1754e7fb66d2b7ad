package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WireAwaited;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoggedEventsTest {
  private static final View ALONE = new View(3, 2, 0, List.of(new Member(0, 5)));
  private static final View WHOLE = ALONE.nextWith(List.of(new Member(0, 5), new Member(1, 6)));
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(0, 1));

  @TempDir private Path directory;
  private Path file;
  private EventLog log;
  private Notices notices;
  private FileRegister register;

  @BeforeEach
  void openLog() throws IOException {
    file = directory.resolve("register");
    log = EventLog.open(directory.resolve("events.jsonl"), "watchdog");
    notices = log.notices();
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(register, log);
  }

  private LoggedEvents startWith(View view) {
    TestRegisters.create(file, "demo", NODES);
    if (view.version() > 0) {
      try (FileRegister earlier = TestRegisters.open(file, "demo", NODES)) {
        earlier.compareAndSet(0, view, List.of());
      }
    }
    return start();
  }

  /** As one of two watchdogs, which may wait without a register. */
  private LoggedEvents start() {
    register = TestRegisters.open(file, "demo", NODES);
    AtomicCounter any = new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(128)), 0);
    return new LoggedEvents(
        log,
        register,
        new LoggedEvents.Tallies(any, any, any, any),
        new Roster(Set.of(), 2, 0, SpeaksFrame.OWN));
  }

  private List<String> keysAfter(long ns) {
    notices.tell(System.nanoTime() + ns);
    return notices.current().stream().map(Notice::key).toList();
  }

  @Test
  void shouldNoteAWireUpgradeOnlyWhileAProcessBlocksIt() {
    LoggedEvents watchdog = startWith(WHOLE);
    watchdog.wire(new WireAwaited(5, 6, 0b10, 0), 0);
    assertEquals(List.of("wire"), keysAfter(Notices.SETTLING_NS));
    watchdog.wire(new WireAwaited(6, 7, 0, 0), 0);
    assertEquals(List.of(), keysAfter(Notices.SETTLING_NS));
    watchdog.wire(new WireAwaited(7, 8, 0, 0b10), 0);
    assertEquals(List.of("wire"), keysAfter(Notices.SETTLING_NS));
  }

  @Test
  void shouldNoteANodeThatWasDroppedUntilItIsBack() {
    LoggedEvents watchdog = startWith(WHOLE);
    assertEquals(List.of(), keysAfter(Notices.SETTLING_NS));
    watchdog.granted(ALONE, GrantReason.MEMBER_DROPPED, 1, 0);
    assertEquals(List.of("node.1"), keysAfter(Notices.SETTLING_NS / 2));
    watchdog.granted(WHOLE, GrantReason.ADMITTED, 1, 0);
    assertEquals(List.of(), keysAfter(0));
  }

  @Test
  void shouldNoteANodeThatDoesNotComeAfterAStart() {
    startWith(ALONE);
    assertEquals(List.of(), keysAfter(Notices.SETTLING_NS / 2));
    assertEquals(List.of("node.1"), keysAfter(Notices.SETTLING_NS));
  }

  @Test
  void shouldNoteWhatItWaitsForOrRefuses() {
    LoggedEvents watchdog = startWith(View.NONE);
    watchdog.blocked(Blocker.of(new Reason.MembersMissing(List.of(1))), 0);
    assertEquals(List.of("decision"), keysAfter(Notices.SETTLING_NS));
    Blocker behind = Blocker.of(new Reason.RegisterBehind(View.NONE, 1, 4, 2));
    watchdog.blocked(behind, 0);
    assertEquals(List.of("decision"), keysAfter(0));
    assertEquals(NoticeCode.REGISTER_BEHIND, notices.current().get(0).code());
    assertEquals(BlockerTexts.describe(behind), notices.current().get(0).text());
    watchdog.resumed(0);
    assertEquals(List.of(), keysAfter(0));
  }

  @Test
  void shouldDelayTheMissingRegisterNoticeForANewCluster() {
    start().blocked(Blocker.of(new Reason.RegisterMissing()), 0);
    assertEquals(List.of(), keysAfter(0));
    assertEquals(List.of("decision"), keysAfter(Notices.SETTLING_NS));
  }

  @Test
  void shouldRaiseANoticeWhileARefusedProcessRetries() {
    LoggedEvents watchdog = startWith(WHOLE);
    watchdog.registrationRefused(0, "it has another directory", 0);
    watchdog.registrationRefused(1, "it has another directory", 0);
    watchdog.registrationRefused(1, "it has another directory", 2_000_000_000L);
    assertEquals(List.of("letIn.0", "letIn.1"), keysAfter(0));
    watchdog.onTime(0, 3_000_000_000L);
    assertEquals(List.of("letIn.1"), keysAfter(0));
    watchdog.registered(1, 7, "here", 3_000_000_000L);
    assertEquals(List.of(), keysAfter(0));
  }

  @Test
  void shouldLeaveItsNoticesToTheActiveWatchdogWhenItBecomesAStandby() {
    LoggedEvents watchdog = startWith(ALONE);
    watchdog.wire(new WireAwaited(5, 6, 0b10, 0), 0);
    assertEquals(Set.of("node.1", "wire"), Set.copyOf(keysAfter(Notices.SETTLING_NS)));

    watchdog.becameStandby(new Reason.RegisterSuperseded(), 0);

    assertEquals(List.of(), keysAfter(Notices.SETTLING_NS));
  }
}
