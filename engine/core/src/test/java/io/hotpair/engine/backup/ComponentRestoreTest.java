package io.hotpair.engine.backup;

import static io.hotpair.engine.backup.BackupFixture.assertRefused;
import static io.hotpair.engine.backup.BackupFixture.from;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.kernel.model.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("mutation")
class ComponentRestoreTest extends LinkedBackups {
  private RestoreResult restore(RestoreContext context, String component, String... hosts) {
    return Restore.run(context.component(restored, component, List.of(hosts)));
  }

  @Test
  void shouldFillOnlyTheComponentsDirectories() throws IOException {
    source.runTo(20);
    backUpBoth();
    Path root = temp.resolve("restored");
    Files.createDirectories(root.resolve("b/target/in-use"));
    Files.createDirectories(root.resolve("watchdog/target/in-use"));

    RestoreResult result =
        restore(from(backup).toSequence(10), "source", "a", "b", SystemSettings.WATCHDOG);

    assertEquals(
        Stream.of("a/source", "b/source", "watchdog/source").map(root::resolve).toList(),
        result.directories());
    source.assertReplaysTo(10, root.resolve("b/source"));
    assertEquals(Lineage.of(SOURCE_ID), Lineage.of(result.clusters().get(0).clusterId()));
    assertContains(
        result.warnings().toString(), "If 'target' has applied outputs", "LINK_STOPPED", RESUME);
  }

  @Test
  void shouldRestoreHostByHostFromTheComponentsOwnBackup() {
    deliver(1, 10, 1);
    Path own = temp.resolve("own");
    target.backUp(own);

    assertRefused("same restore id", () -> restore(from(own), "target", "c"));
    RestoreResult first = restore(from(own).toTime(FakeNode.timeOf(9)), "target", "b");
    String id = first.restoreId();
    assertRefused("another restore point", () -> restore(from(own).restoreId(id), "target", "c"));
    RestoreResult second = restore(from(own).toSequence(9).restoreId(id), "target", "c");
    restore(new RestoreContext().restoreId(id), "target", SystemSettings.WATCHDOG);

    assertEquals(first.clusters(), second.clusters());
    target.assertReplaysTo(9, temp.resolve("restored/c/target"));
    assertContains(first.warnings().toString(), "continues from the restored position", RESUME);
  }

  @Test
  void shouldKeepAllOutputsOfASource() {
    for (int end = 10; end <= 40; end += 10) {
      source.runTo(end).snapshot();
      backUpSource();
    }

    assertEquals(37, restore(from(backup), "source", "a", "b").clusters().get(0).outputs());
    assertEquals(1, firstRestoredOutput());
  }

  @Test
  void shouldRefuseABackupWithoutTheComponent() {
    backUpSource();

    assertRefused("has the component 'target'", () -> restore(from(backup), "target", "b"));
    assertRefused(
        "of 'line.source', not of 'line.target'",
        () -> restore(from(backup.resolve("source")), "target", "b"));
  }
}
