package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.kernel.state.LinkSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two components that feed each other. Each operation of either produces one output. */
@Tag("slow")
@Tag("mutation")
class SystemRestoreTest {
  private static final String FROM_LEFT = "left." + FakeNode.STREAM;
  private static final String FROM_RIGHT = "right." + FakeNode.STREAM;

  @TempDir private Path temp;
  private SystemSettings system;
  private FakeNode left;
  private FakeNode right;

  @BeforeEach
  void start() throws IOException {
    String text =
        """
        system.name = ring
        system.hosts = a=127.0.0.1, b=127.0.0.1
        system.components = left, right
        component.left.service = kv
        component.right.service = kv
        system.link = left.sums -> right, right.sums -> left
        """;
    system = SystemSettings.load(Files.writeString(temp.resolve("system"), text));
    SystemSettings original = system.with(Setting.DIR, temp.resolve("original"));
    left = new FakeNode(original.replica("left", "a"), 1);
    right = new FakeNode(original.replica("right", "a"), 2);
    left.open(LinkSession.idOf(FROM_RIGHT), FROM_RIGHT);
    right.open(LinkSession.idOf(FROM_LEFT), FROM_LEFT);
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(left, right);
  }

  private void backUp(FakeNode node, String component) {
    node.backUp(temp.resolve("backup").resolve(component));
  }

  private List<Long> restore() {
    SystemSettings restored = system.with(Setting.DIR, temp.resolve("restored"));
    List<String> hosts = List.of("a", SystemSettings.WATCHDOG);
    RestoreContext context = new RestoreContext().from(temp.resolve("backup"));
    RestoreResult result = Restore.run(context.system(restored, hosts, name -> new FakeNode.Sum()));
    assertEquals(4, result.directories().size());
    return result.clusters().stream().map(RestoredCluster::sequence).toList();
  }

  @Test
  void shouldMoveAReceiverBackBeforeOutputsThatItsSenderLacks() {
    left.runTo(6); // outputs 1 and 2
    backUp(left, "left");
    left.runTo(8); // outputs 3 and 4
    right.receive(FROM_LEFT, 1); // record 5
    right.receive(FROM_LEFT, 2);
    right.runTo(7);
    right.receive(FROM_LEFT, 3); // record 8
    right.snapshot().runTo(10);
    backUp(right, "right");

    assertEquals(List.of(6L, 7L), restore());
    right.assertReplaysTo(7, temp.resolve("restored/a/right"));
  }

  @Test
  void shouldKeepASenderThatIsAhead() {
    left.runTo(6);
    right.receive(FROM_LEFT, 1);
    backUp(right, "right");
    left.receive(FROM_RIGHT, 1);
    left.runTo(20).snapshot();
    backUp(left, "left");

    assertEquals(List.of(20L, 5L), restore());
  }

  @Test
  void shouldRefuseIfTheSenderNoLongerHasUndeliveredOutputs() {
    left.runTo(6);
    right.receive(FROM_LEFT, 1);
    backUp(right, "right");
    left.runTo(70).snapshot();
    left.outputs.force();
    left.outputs.prune(40);
    backUp(left, "left");

    BackupFixture.assertRefused("that of 'right' is too old", this::restore);
  }

  @Test
  void shouldBackUpEveryComponentOfAHost() {
    Path target = temp.resolve("backup");
    BackupContext context =
        left.backupContext(target).system(system.with(Setting.DIR, temp.resolve("original")), "a");

    try (Backup backup = Backup.open(context)) {
      assertEquals(
          List.of(target.resolve("left"), target.resolve("right")),
          backup.run().stream().map(BackupResult::directory).toList());
    }

    assertEquals(List.of(4L, 4L), restore());
  }
}
