package io.hotpair.engine.backup;

import static io.hotpair.engine.backup.BackupFixture.assertRefused;
import static io.hotpair.engine.backup.BackupFixture.contents;
import static io.hotpair.engine.backup.BackupFixture.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.samples.BalanceService;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("mutation")
class StateImportTest {
  private static final Settings CLUSTER = Settings.defaults();

  @TempDir private Path temp;
  private Path backup;

  @BeforeEach
  void chooseDirectory() {
    backup = temp.resolve("import");
  }

  private static void fill(BalanceService service) {
    service.add(1, 100);
    service.add(2, 200);
  }

  private void run(Supplier<BalanceService> factory) {
    StateImport.run(CLUSTER, backup, factory, StateImportTest::fill);
  }

  /** Checks that the import fails, leaves nothing that can be restored, and can be repeated. */
  private void assertNothingImported(String message, Supplier<BalanceService> factory)
      throws IOException {
    assertRefused(message, () -> run(factory));
    assertEquals(Set.of("LOCK"), contents(backup).keySet());
    assertRepeatable();
  }

  private void assertRepeatable() {
    Path node = temp.resolve("node");
    assertRefused(
        "no complete backup", () -> Restore.run(BackupFixture.from(backup).node(in(node))));
    assertFalse(Files.exists(node));
    run(BalanceService::new);
    assertEquals(BackupFixture.ranges(1, 1), Backup.restorable(backup));
  }

  private static final class Versioned extends BalanceService {
    final List<String> calls = new ArrayList<>();

    @Override
    public void onStart(ServiceContext context) {
      super.onStart(context);
      calls.add("start");
    }

    @Override
    public int rulesVersion() {
      return 3;
    }

    @Override
    public void onRulesVersion(int version) {
      calls.add("version " + version);
    }
  }

  @Test
  void shouldImportStateAndTimersButNoOutputsUnderTheNewestVersions() {
    StateImport.run(
        CLUSTER,
        backup,
        Versioned::new,
        service -> {
          assertEquals(List.of("start", "version 3"), service.calls);
          fill(service);
          service.expireAt(2, Long.MAX_VALUE);
        });

    Versioned service = new Versioned();
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 1);
    SnapshotFile snapshot = SnapshotFile.verify(backup.resolve("snapshots/s1-e1"), Pacer.none());
    snapshot.restore(state);
    assertEquals(0, snapshot.header().timestampNs());
    assertEquals(new RuleVersions(ReplicatedState.RULES, 3), state.rules());
    assertEquals(1, state.timers().size());
    assertEquals(0, snapshot.outputs());
    assertEquals(201, service.add(2, 1));
  }

  @Test
  void shouldRefuseAnEmptySnapshot() throws IOException {
    assertNothingImported(
        "from its snapshot: its digest() differs. Make writeSnapshot",
        () ->
            new BalanceService() {
              @Override
              public void writeSnapshot(SnapshotOutput output) {}
            });
  }

  @Test
  void shouldRefuseAServiceThatForgetsPartOfItsSnapshot() throws IOException {
    assertNothingImported(
        "from its snapshot: its digest() differs",
        () ->
            new BalanceService() {
              @Override
              public void readSnapshot(SnapshotInput input) {
                input.poll((buffer, offset, length) -> {});
                super.readSnapshot(input);
              }
            });
  }

  @Test
  void shouldRefuseAServiceThatRejectsItsSnapshot() throws IOException {
    assertNothingImported(
        "from its snapshot: java.lang.IllegalArgumentException: unknown frame",
        () ->
            new BalanceService() {
              @Override
              public void readSnapshot(SnapshotInput input) {
                throw new IllegalArgumentException("unknown frame");
              }
            });
  }

  private static class WithoutDigest extends BalanceService {
    @Override
    public long digest() {
      return 0;
    }
  }

  @Test
  void shouldImportAServiceWithoutADigest() {
    run(WithoutDigest::new);
    assertEquals(BackupFixture.ranges(1, 1), Backup.restorable(backup));
  }

  @Test
  void shouldRefuseAnEmptySnapshotWithoutADigest() throws IOException {
    assertNothingImported(
        "the same digest() and snapshot as a new instance",
        () ->
            new WithoutDigest() {
              @Override
              public void writeSnapshot(SnapshotOutput output) {}
            });
  }

  @Test
  void shouldRefuseAPartialRestoreWithoutADigest() throws IOException {
    assertNothingImported(
        "it writes other bytes",
        () ->
            new WithoutDigest() {
              @Override
              public void readSnapshot(SnapshotInput input) {
                input.poll((buffer, offset, length) -> {});
                super.readSnapshot(input);
              }
            });
  }

  @Test
  void shouldRefuseSharedStateThatWouldHideAnEmptySnapshot() throws IOException {
    AtomicLong total = new AtomicLong();
    assertNothingImported(
        "is not empty",
        () ->
            new BalanceService() {
              @Override
              public long add(long account, long amount) {
                return total.addAndGet(amount);
              }

              @Override
              public long digest() {
                return total.get();
              }
            });
  }

  @Test
  void shouldReportWhatTheLoaderThrows() {
    IOException failure = new IOException("the database is gone");
    StateImport.Loader<BalanceService> loader =
        service -> {
          fill(service);
          throw failure;
        };

    BackupException thrown =
        assertThrows(
            BackupException.class,
            () -> StateImport.run(CLUSTER, backup, BalanceService::new, loader));

    assertSame(failure, thrown.getCause());
    assertRepeatable();
  }

  @Test
  void shouldStreamTheSnapshotAndBeRepeatableAfterAKill() throws IOException {
    Path killed = temp.resolve("killed");
    Supplier<BalanceService> factory =
        () ->
            new BalanceService() {
              @Override
              public void writeSnapshot(SnapshotOutput output) {
                super.writeSnapshot(output);
                copy(backup, killed);
              }
            };
    StateImport.run(
        CLUSTER,
        backup,
        factory,
        service -> {
          for (int account = 0; account < 10_000; account++) {
            service.add(account, 1);
          }
        });

    backup = killed;
    assertTrue(contents(killed).values().stream().anyMatch(file -> file.remaining() > 200_000));
    assertRepeatable();
    assertEquals(3, contents(killed).size(), "the lock, the snapshot and the manifest");
  }

  private static void copy(Path from, Path to) {
    try {
      for (Path file : TestFiles.walk(from).toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void shouldBeRepeatableAfterAKillJustBeforeTheManifest() throws IOException {
    StateImport.run(CLUSTER, backup, BalanceService::new, service -> service.add(9, 9));
    Files.delete(backup.resolve(BackupManifests.name(BackupManifests.numbers(backup).get(0))));

    assertRepeatable();
    BackupManifests.newest(backup).snapshots().get(0).verify(backup);
  }

  @Test
  void shouldNeverOverwriteADirectory() throws IOException {
    run(BalanceService::new);
    Map<String, ByteBuffer> before = contents(backup);
    assertRefused("never overwrites", () -> run(BalanceService::new));
    assertEquals(before, contents(backup));

    backup = Files.createDirectory(temp.resolve("other"));
    Files.writeString(backup.resolve("notes"), "mine");
    assertRefused("neither empty nor a backup", () -> run(BalanceService::new));
    assertEquals(Set.of("notes"), contents(backup).keySet());
  }

  @Test
  @Tag("slow")
  void shouldNotLetTwoImportsFormOneCluster() throws IOException {
    Path other = temp.resolve("other");
    run(BalanceService::new);
    StateImport.run(CLUSTER, other, BalanceService::new, StateImportTest::fill);
    String id = Restore.run(BackupFixture.from(backup).node(in(temp.resolve("a")))).restoreId();
    Settings second = in(temp.resolve("b")).with(Setting.NODE_ID, 1);

    assertRefused(
        "another backup", () -> Restore.run(BackupFixture.from(other).restoreId(id).node(second)));
    assertNotEquals(
        Lineage.of(BackupManifests.newest(backup).source().clusterId()),
        Lineage.of(BackupManifests.newest(other).source().clusterId()));
  }

  @Test
  @Tag("slow")
  void shouldImportTheComponentsOfASystem() throws IOException {
    String text =
        """
        system.name = bank
        system.hosts = a=127.0.0.1, b=127.0.0.1
        system.components = left, right
        component.left.service = kv
        component.right.service = kv
        system.link = left.balances -> right
        """;
    SystemSettings system =
        SystemSettings.load(Files.writeString(temp.resolve("system"), text))
            .with(Setting.DIR, temp.resolve("hosts"));
    for (String name : system.components()) {
      StateImport.run(
          system.component(name), backup.resolve(name), BalanceService::new, StateImportTest::fill);
    }

    RestoreResult result =
        Restore.run(
            BackupFixture.from(backup).system(system, List.of("a"), name -> new BalanceService()));

    assertEquals(
        List.of(1L, 1L),
        result.clusters().stream().map(RestoredCluster::snapshotSequence).toList());
  }
}
