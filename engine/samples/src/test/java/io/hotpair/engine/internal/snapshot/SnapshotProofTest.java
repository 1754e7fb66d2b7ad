package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.Journal;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests S3 and S6 on a node that keeps one snapshot. No record follows a snapshot unless a test
 * says so.
 */
class SnapshotProofTest implements SnapshotEvents, JournalSource {
  /** More than a journal segment. */
  private static final int RECORDS = 1100;

  private static final long MIB = 1 << 20;

  private record FixedHeap(
      long maxBytes, long usedBytes, LongSupplier retained, DoubleSupplier direct) implements Heap {
    @Override
    public long retainedBytes() {
      return retained.getAsLong();
    }

    @Override
    public double directShare() {
      return direct.getAsDouble();
    }
  }

  private enum Mistake {
    NONE,
    EMPTY_SNAPSHOT,
    OMITS_FIELD_OF_DIGEST,
    OMITS_FIELD_OF_ANSWERS,
    READ_THROWS,
    OPERATION_THROWS_AFTER_READ
  }

  @TempDir private Path directory;
  private final List<String> events = new ArrayList<>();
  private final List<WeakReference<Counter>> instances = new ArrayList<>();
  private final List<String> transitions = new ArrayList<>();
  private SnapshotFixture node;
  private SnapshotManager manager;
  private Mistake mistake = Mistake.NONE;
  private Runnable onRead = () -> {};
  private int versionOfFix = Integer.MAX_VALUE;

  /** The number of operations from which answers show the field that a snapshot may omit. */
  private long shownFrom;

  private long shownUntil = Long.MAX_VALUE;
  private long instanceBytes;
  private long usedBytes;
  private DoubleSupplier directShare = () -> 0;
  private LongSupplier retainedBytes = () -> 0;
  private boolean isLogFailing;
  private boolean leavesBytesUnwritten;
  private ShadowState live;
  private boolean hasLiveDigests = true;
  private int discarded;
  private RuntimeException discardFailure = new IllegalStateException("this must do no harm");
  private long nowNs;
  private long digestInterval = 1;

  @BeforeEach
  void open() {
    node = new SnapshotFixture(directory, FlowKind.KEY_VALUES);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void launch(Mistake build) {
    launch(build, Counter::new);
  }

  private void launch(Mistake build, Supplier<Counter> services) {
    mistake = build;
    live = new ShadowState(new Counter(), SnapshotFixture.WINDOW);
    Supplier<ReplicatedService> tracked =
        () -> {
          Counter service = services.get();
          instances.add(new WeakReference<>(service));
          return service;
        };
    node.store.prepare();
    var subject = new Snapshotter.Subject(tracked, "test", SnapshotFixture.WINDOW);
    HeapGuard heap =
        new HeapGuard(
            new FixedHeap(
                100 * MIB,
                usedBytes,
                () -> retainedBytes.getAsLong(),
                () -> directShare.getAsDouble()),
            instanceBytes);
    manager =
        new SnapshotManager(
            new Snapshotter(
                node.store,
                this,
                subject,
                Pacer.none(),
                heap,
                new SnapshotProof(node.store, this, () -> nowNs)),
            new Retention(node.store, node.journal(), 1, () -> Long.MAX_VALUE, Pacer.none(), this),
            new SnapshotSchedule(RECORDS, 0, 0, 0, digestInterval),
            () -> 1,
            this,
            () -> nowNs);
  }

  private void appendAndWork() {
    node.append(RECORDS);
    work();
  }

  private void work() {
    live.replay(journal(), committed());
    nowNs += TimeUnit.MINUTES.toNanos(20);
    manager.work();
  }

  /** Stores a snapshot without a proof, as an earlier release did. */
  private void storeUnproven(Mistake build) {
    mistake = build;
    node.append(RECORDS);
    ShadowState state = new ShadowState(new Counter(), SnapshotFixture.WINDOW);
    state.replay(journal(), committed());
    node.store.write(state.header("test"), state.state(), Pacer.none());
  }

  private List<String> files() {
    return Stream.of(node.store.directory().toFile().list()).sorted().toList();
  }

  @Test
  void shouldProveOncePerLaunchAndServiceVersion() {
    launch(Mistake.NONE);
    for (int i = 0; i < 5; i++) {
      appendAndWork();
    }
    assertEquals(List.of("proven", "taken", "taken", "taken", "taken", "taken"), events);
    assertEquals(2, instances.size());
    assertEquals(5001, node.firstSequence());
    assertEquals(List.of("s" + committed() + "-e1"), files());

    events.clear();
    node.maker.rules(ReplicatedState.RULES, 2);
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proven", "taken", "taken"), events);
    assertEquals(3, instances.size());
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void shouldStoreAndPruneNothingAfterAFailedProof(Mistake build) {
    launch(build);
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proof failed"), events);
    assertEquals(2, instances.size(), "a retry would leak, and could pass by chance");
    assertEquals(List.of(), files());
    assertEquals(1, node.firstSequence());
    assertFalse(manager.allowsLastSnapshot());
  }

  @Test
  void shouldFindAMismatchBeforeTheFirstLiveDigestAndTellTheOperator() throws IOException {
    hasLiveDigests = false;
    launch(Mistake.EMPTY_SNAPSHOT);
    node.append(10);
    Path failed = node.store.directory().resolve(SnapshotManager.FAILED_REQUEST_NAME);
    for (int i = 0; i < 2; i++) {
      Files.createFile(node.store.directory().resolve(SnapshotManager.REQUEST_NAME));
      work();
      assertTrue(Files.readString(failed).contains("differed from the live state's by record 13"));
      Files.delete(failed);
    }
    assertEquals(List.of("proof failed"), events);
  }

  @Test
  void shouldNotRelyOnTheProofOfAnIdleCluster() {
    launch(Mistake.EMPTY_SNAPSHOT);
    request();
    node.maker.session(3);
    request();
    assertEquals(2, instances.size());
    appendAndWork();
    assertEquals(List.of("proven", "taken", "taken", "proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldBoundTheTrialsThatNoOperationFollows() {
    launch(Mistake.NONE);
    for (int i = 0; i < 5; i++) {
      node.append(1);
      request();
    }
    assertEquals(4, instances.size());
    assertEquals(committed(), node.store.newest().sequence());
  }

  @Test
  void shouldSetSnapshotsAsideIfAnOmittedFieldShowsOnlyAfterTheProof() {
    shownFrom = 500;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    node.append(100);
    request();
    appendAndWork();
    assertEquals(List.of("proven", "taken", "proof failed"), events);
    assertEquals(List.of("rejected"), files());
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldKeepASuspectSnapshotWithoutWhichTheNodeCannotStart() {
    shownFrom = RECORDS + 1;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    List<String> before = files();
    appendAndWork();
    assertEquals(List.of("proven", "taken", "proof failed after pruning"), events);
    assertEquals(before, files());
  }

  private void request() {
    try {
      Files.createFile(node.store.directory().resolve(SnapshotManager.REQUEST_NAME));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    work();
  }

  @Test
  void shouldProveAgainOnceTheServiceVersionOfAFixIsActive() {
    versionOfFix = 2;
    launch(Mistake.READ_THROWS);
    appendAndWork();
    node.maker.rules(ReplicatedState.RULES, 2);
    appendAndWork();
    assertEquals(List.of("proof failed", "proven", "taken"), events);
    assertEquals(
        List.of(
            "PLANNED",
            "TESTING",
            "FAILED after a failure",
            "DUE after a failure",
            "PLANNED after a failure",
            "TESTING after a failure",
            "PROVEN after a failure"),
        transitions);
    assertEquals(2001, node.firstSequence());
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "EMPTY_SNAPSHOT"})
  void shouldPruneBehindASnapshotOfAnEarlierLaunchOnlyAfterAProof(Mistake build) {
    node.maker.rules(ReplicatedState.RULES, 1);
    storeUnproven(build);
    launch(build);
    work();
    assertEquals(List.of(build == Mistake.NONE ? "proven" : "proof failed"), events);
    assertEquals(build == Mistake.NONE ? 1001 : 1, node.firstSequence());
    assertEquals(List.of(build == Mistake.NONE ? "s" + committed() + "-e1" : "rejected"), files());
  }

  @Test
  void shouldFailTheProofIfTheFreshInstanceLacksHeapAndPassOnARetry() {
    launch(Mistake.NONE, inATightHeap(Freeing::new));
    onRead =
        () -> {
          throw new OutOfMemoryError("Java heap space");
        };
    appendAndWork();
    assertFalse(manager.allowsLastSnapshot());
    assertEquals(1, node.firstSequence());
    onRead = () -> {};
    work();
    assertEquals(List.of("proof failed", "proven", "taken"), events);
    assertEquals(1001, node.firstSequence());
  }

  @Test
  void shouldAllowALastSnapshotOnlyAfterAProofOfTheVersionInForce() {
    launch(Mistake.NONE);
    node.append(10);
    work();
    assertFalse(manager.allowsLastSnapshot());
    appendAndWork();
    assertTrue(manager.allowsLastSnapshot());
    node.maker.rules(ReplicatedState.RULES, 2);
    work();
    assertFalse(manager.allowsLastSnapshot());
    launch(Mistake.NONE);
    assertFalse(manager.allowsLastSnapshot());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldWaiveAfterAFailureOnlyOnceAProofHasPassedOrTheVersionHasChanged(boolean isUpgraded) {
    launch(Mistake.READ_THROWS);
    appendAndWork();
    restart(Mistake.NONE, inATightHeap(Counter::new));
    appendAndWork();
    assertEquals(List.of("proof failed", "not taken"), events);
    assertEquals(1, node.firstSequence());

    if (isUpgraded) {
      node.maker.rules(ReplicatedState.RULES, 2);
    } else {
      restart(Mistake.NONE, Freeing::new);
      appendAndWork();
    }
    events.clear();
    restart(Mistake.NONE, Counter::new);
    appendAndWork();
    assertEquals(List.of("waived", "taken"), events);
    assertFalse(Files.exists(directory.resolve("PROOF")));
  }

  @Test
  void shouldNotWaiveIfTheNoteOfAFailureIsDamaged() throws IOException {
    Files.writeString(directory.resolve("PROOF"), "?");
    launch(Mistake.NONE, inATightHeap(Counter::new));
    appendAndWork();
    assertEquals(List.of("not taken"), events);
  }

  @Test
  void shouldRepeatTheFailedTestAfterARestart() {
    shownUntil = RECORDS;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    node.append(3 * RECORDS); // a trial in the middle of all records would pass
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertEquals(List.of("proof failed", "proof failed"), events);
  }

  @Test
  void shouldNotForgetAFailureThatShowedAfterTheLastRegularDigest() {
    digestInterval = RECORDS;
    shownFrom = RECORDS + 50;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    node.append(RECORDS + 100);
    request();
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertEquals(List.of("proof failed", "proof failed"), events);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotForgetAFailureWhenHotpairIsUpgraded(boolean isRestarted) {
    node.maker.rules(9, 1);
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    node.maker.rules(10, 1);
    if (isRestarted) {
      restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    }
    work();
    assertEquals(Collections.nCopies(isRestarted ? 2 : 1, "proof failed"), events);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNeedNoOperationToRepeatATestOrForANewVersion(boolean isUpgraded) throws IOException {
    node.maker.rules(ReplicatedState.RULES, 1);
    node.append(1);
    long tested = committed();
    node.maker.session(3).rules(ReplicatedState.RULES, isUpgraded ? 2 : 1);
    Files.writeString(
        directory.resolve("PROOF"), "1 " + tested + " " + (tested + 1) + " " + tested);
    launch(Mistake.NONE);
    request();
    assertEquals(List.of("proven", "taken"), events);
  }

  @Test
  void shouldNotTestOnlyTheFailedVersionAfterAnUpgrade() {
    digestInterval = RECORDS;
    shownFrom = RECORDS + 50;
    versionOfFix = 2;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    node.append(RECORDS + 100);
    request();
    node.maker.rules(ReplicatedState.RULES, 2);
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertFalse(files().contains("s" + RECORDS + "-e1"), events::toString);
    assertTrue(events.size() > 1, "the node has tried again");
  }

  @Test
  void shouldNotPassARepeatThatEndsBeforeTheFailure() throws IOException {
    Files.writeString(directory.resolve("PROOF"), "1 500 9000 500");
    launch(Mistake.NONE);
    appendAndWork();
    assertEquals(List.of("not taken"), events);
  }

  @Test
  void shouldNotLetAnIdleTrialOutweighAFailure() throws IOException {
    Files.writeString(directory.resolve("PROOF"), "1 500 900 500\n");
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    work();
    assertEquals(List.of("not taken"), events);
  }

  @Test
  void shouldNotStartFromASuspectSnapshotIfACrashLeftItInPlace() throws IOException {
    storeUnproven(Mistake.EMPTY_SNAPSHOT);
    Files.writeString(directory.resolve("PROOF"), "1 500 900 500\n");
    SnapshotStore restarted = new SnapshotStore(directory);
    restarted.prepare();
    assertNull(
        restarted.baseOf(1, journal().epochs(), "test", new Counter().name(), (path, why) -> {}));
  }

  @Test
  void shouldSendRecordsInsteadOfASuspectSnapshot() {
    shownFrom = RECORDS + 1;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    CatchUpFiles files = new CatchUpFiles(node.store, null, this);
    try (var transfers =
        new FileSnapshotTransfers(node.store, files, "test", "", 1, Pacer.none(), this)) {
      assertEquals(committed(), transfers.shortcut(0));
      appendAndWork();
      assertEquals(0, transfers.shortcut(0));
    }
  }

  @Test
  void shouldStopPruningAfterAnIllegalTransition() {
    SnapshotProof proof = new SnapshotProof(node.store, this, () -> nowNs);
    proof.waive();
    assertTrue(proof.isPassedFor(RuleVersions.FIRST));
    proof.onTrialWritten();
    assertEquals(SnapshotProof.State.FAILED, proof.state());
    assertFalse(proof.isPassedFor(RuleVersions.FIRST));
    assertEquals(List.of("waived", "not taken"), events);
  }

  /** Launches with nothing but the files, as a new process does. */
  private void restart(Mistake build, Supplier<Counter> services) {
    node.store = new SnapshotStore(directory);
    ShadowState recovered = live;
    launch(build, services);
    live = recovered; // the journal may have been pruned
  }

  /** Makes the heap too small for a third instance. */
  private Supplier<Counter> inATightHeap(Supplier<Counter> services) {
    instanceBytes = 40 * MIB;
    usedBytes = 45 * MIB;
    return services;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Java heap space", "Cannot reserve 2000000000 bytes of direct buffer memory"})
  void shouldFailTheProofIfARestoreExhaustsAmpleMemory(String message) {
    launch(Mistake.NONE);
    directShare = () -> 0.5;
    onRead =
        () -> {
          directShare = () -> 0.75; // three instances, with four times the size of the state
          throw new OutOfMemoryError(message);
        };
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proof failed", "not taken"), events, "the retry has no room to begin");
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldDropAnInstanceThatLeavesNoHeapForReportingItsFailure() {
    launch(Mistake.NONE, Freeing::new);
    onRead =
        () -> {
          discardFailure =
              new IllegalStateException() {
                @Override
                public String getMessage() {
                  throw new OutOfMemoryError();
                }
              };
          throw new OutOfMemoryError();
        };
    appendAndWork();
    manager.onInstalled(committed());
    assertEquals(List.of("proof failed"), events);
    assertEquals(2, discarded, "an instance that was kept would be discarded again");
  }

  @Test
  void shouldKeepTheVerdictIfLoggingRunsOutOfHeap() {
    node.maker.rules(ReplicatedState.RULES, 1);
    storeUnproven(Mistake.EMPTY_SNAPSHOT);
    launch(Mistake.EMPTY_SNAPSHOT);
    isLogFailing = true;
    work();
    assertEquals(List.of("proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldKeepTheVerdictIfDiscardingRunsOutOfHeap() {
    launch(Mistake.EMPTY_SNAPSHOT);
    LongSupplier failingOnce =
        () -> {
          retainedBytes = () -> 0;
          throw new OutOfMemoryError();
        };
    onRead = () -> retainedBytes = failingOnce;
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldRetryALackOfMemoryOnlyTwice() {
    launch(Mistake.NONE, Freeing::new);
    directShare = () -> 0.8;
    onRead =
        () -> {
          throw new OutOfMemoryError("Cannot reserve 9 bytes of direct buffer memory");
        };
    for (int i = 0; i < 5; i++) {
      appendAndWork();
    }
    assertEquals(List.of("proof failed", "proof failed", "proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReplaceTheInstanceInATightHeapOnlyIfTheServiceFreesIt(boolean isFreeing) {
    launch(Mistake.NONE, inATightHeap(isFreeing ? Freeing::new : Counter::new));
    appendAndWork();
    appendAndWork();
    assertEquals(isFreeing ? 2 : 1, instances.size());
    assertEquals(isFreeing, events.contains("proven"));
    assertEquals(!isFreeing, events.contains("waived"));
    assertEquals(2001, node.firstSequence());
  }

  @Test
  void shouldPlaceTheTrialBeforeTheLastOperations() {
    launch(Mistake.EMPTY_SNAPSHOT);
    node.append(10);
    for (int id = 3; id < RECORDS; id++) {
      node.maker.session(id);
    }
    work();
    assertEquals(List.of("proof failed"), events);
  }

  @Test
  void shouldPlaceTheTrialAfterRulesThatLeftBytesInTheBuffers() {
    leavesBytesUnwritten = true;
    launch(Mistake.NONE);
    node.append(RECORDS);
    node.maker.rules(ReplicatedState.RULES, 1);
    node.append(10);
    work();
    assertEquals(List.of("proven", "taken"), events);
  }

  @Test
  void shouldRepeatAProofThatFailedUnderRulesThatLeftBytesInTheBuffers() {
    leavesBytesUnwritten = true;
    node.maker.rules(7, 1);
    launch(Mistake.NONE);
    appendAndWork();
    node.maker.rules(ReplicatedState.RULES, 1);
    appendAndWork();
    assertEquals(List.of("proof failed", "proven", "taken"), events);
  }

  @Test
  void shouldWaitForTheNextSnapshotIfAnOlderOneIsUnreadable() {
    node.maker.rules(ReplicatedState.RULES, 1);
    storeUnproven(Mistake.NONE);
    storeUnproven(Mistake.NONE);
    launch(Mistake.READ_THROWS);
    work();
    assertEquals(List.of(), events);
    assertEquals(1, node.firstSequence());

    mistake = Mistake.NONE;
    appendAndWork();
    assertEquals(List.of("proven", "taken"), events);
    assertEquals(3001, node.firstSequence());
  }

  @Test
  void shouldRepeatAnInterruptedProof() {
    launch(Mistake.NONE);
    onRead =
        () -> {
          Thread.currentThread().interrupt();
          throw new IllegalStateException("interrupted");
        };
    appendAndWork();
    assertTrue(Thread.interrupted());
    assertFalse(manager.allowsLastSnapshot());
    onRead = () -> {};
    work();
    assertEquals(List.of("proven", "taken"), events);
    assertTrue(manager.allowsLastSnapshot());
  }

  @Test
  @Tag("slow")
  void shouldLetGoOfTheFirstInstanceBeforeTheFreshOneRestores() {
    launch(Mistake.NONE);
    onRead =
        () -> {
          System.gc();
          events.add("first is collected: " + instances.get(0).refersTo(null));
        };
    appendAndWork();
    assertEquals(List.of("first is collected: true", "proven", "taken"), events);
  }

  @Test
  void shouldProveHourlyIfTheServiceFreesItsInstances() {
    launch(Mistake.NONE, Freeing::new);
    for (int i = 0; i < 4; i++) {
      appendAndWork();
      assertEquals(instances.size() - 1, discarded);
    }
    assertEquals(List.of("proven", "taken", "taken", "taken", "proven", "taken"), events);
    manager.onInstalled(committed());
    manager.onInstalled(committed());
    assertEquals(3, discarded);
  }

  @Override
  public void onTaken(Snapshotter.Taken taken) {
    events.add("taken");
  }

  @Override
  public void onNotTaken(long sequence, String why) {
    events.add("not taken");
  }

  @Override
  public void onProofTransition(
      SnapshotProof.State from, SnapshotProof.State to, boolean hasFailed, String reason) {
    if (isLogFailing) {
      throw new OutOfMemoryError();
    }
    transitions.add(to + (hasFailed ? " after a failure" : ""));
  }

  @Override
  public void onProven(long sequence) {
    events.add("proven");
  }

  @Override
  public void onProofWaived() {
    events.add("waived");
  }

  @Override
  public void onProofFailed(long sequence, ProofFailedException failure, boolean isPruned) {
    events.add(isPruned ? "proof failed after pruning" : "proof failed");
  }

  @Override
  public Journal journal() {
    return node.journal();
  }

  @Override
  public long committed() {
    return node.committed();
  }

  @Override
  public long digest(long sequence) {
    return hasLiveDigests && sequence == live.sequence() ? live.state().digest() : NO_DIGEST;
  }

  @Override
  public RuleVersions rules() {
    return live.state().rules();
  }

  @Override
  public void forceUpTo(long sequence) {}

  /** Counts its operations in two fields. */
  private class Counter implements ReplicatedService, AutoCloseable {
    private long first;
    private long second;
    private int version = 1;
    private boolean isRestored;

    private boolean has(Mistake kind) {
      return mistake == kind && version < versionOfFix;
    }

    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int active) {
      version = active;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (isRestored && has(Mistake.OPERATION_THROWS_AFTER_READ)) {
        throw new NullPointerException("an index was not rebuilt");
      }
      first++;
      second++;
      answer.putLong(0, first >= shownFrom && first <= shownUntil ? second : 0);
      if (leavesBytesUnwritten && first == 1) {
        answer.putLong(Long.BYTES, 1);
      }
      return leavesBytesUnwritten ? 2 * Long.BYTES : Long.BYTES;
    }

    @Override
    public long digest() {
      return has(Mistake.OMITS_FIELD_OF_DIGEST) ? second : 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      boolean omits = has(Mistake.OMITS_FIELD_OF_DIGEST) || has(Mistake.OMITS_FIELD_OF_ANSWERS);
      UnsafeBuffer frame = new UnsafeBuffer(new byte[2 * Long.BYTES]);
      frame.putLong(0, first);
      frame.putLong(Long.BYTES, omits ? 0 : second);
      if (!has(Mistake.EMPTY_SNAPSHOT)) {
        output.frame(frame, 0, frame.capacity());
      }
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      onRead.run();
      if (has(Mistake.READ_THROWS)) {
        throw new UnsupportedOperationException("not implemented");
      }
      isRestored = true;
      input.poll(
          (frame, offset, length) -> {
            first = frame.getLong(offset);
            second = frame.getLong(offset + Long.BYTES);
          });
    }

    @Override
    public void close() {
      events.add("closed");
    }
  }

  private final class Freeing extends Counter {
    @Override
    public void onInstanceDiscarded() {
      discarded++;
      throw discardFailure;
    }
  }
}
