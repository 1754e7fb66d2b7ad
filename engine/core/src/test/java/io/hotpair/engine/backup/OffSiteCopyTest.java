package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the rsync commands of docs/backup.md between two local directories. */
@Tag("slow")
@Tag("mutation")
class OffSiteCopyTest extends BackupFixture {
  private static final Path PAGE = TestFiles.HOME.resolve("docs/backup.md");
  private static final Pattern COMMAND = Pattern.compile("(rsync .*) /backup/exchange-1/ ");

  @Test
  void anInterruptedCopyShouldLeaveThePreviousOneRestorable() throws Exception {
    assumeTrue(shell("command -v rsync") == 0, "rsync is not installed");
    Path vault = temp.resolve("vault");
    List<String> commands =
        COMMAND
            .matcher(Files.readString(PAGE))
            .results()
            .map(command -> command.group(1) + " backup/ vault/")
            .toList();
    node.runTo(10).backUp(backup);
    assertEquals(0, shell(String.join(" && ", commands)));
    for (int day = 1; day <= 4; day++) {
      node.runTo(node.applied() + 5).snapshot();
      BackupContext context = node.backupContext(backup).keep(Duration.ZERO);
      context.positions = node.currentAfter(Duration.ofDays(day));
      FakeNode.run(context);
    }

    for (String command : commands) {
      assertNotEquals(0, shell("ulimit -f 0; " + command), "the first write fails");
      assertRestores(10, from(vault));
    }

    assertEquals(0, shell(String.join(" && ", commands)));
    assertEquals(contents(backup), contents(vault));
  }

  private int shell(String command) {
    return Program.of("sh", "-c", command).in(temp).run().exitCode();
  }
}
