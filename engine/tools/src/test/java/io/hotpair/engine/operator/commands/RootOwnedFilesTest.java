package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When run as root, the test gives the node's directory to another user. When run as any other
 * user, it checks that no owner changes.
 */
class RootOwnedFilesTest {
  @TempDir private Path temp;
  private Path node;

  @BeforeEach
  void makeDirectory() throws IOException {
    node = Files.createDirectory(temp.resolve("node"));
    if (Files.getAttribute(node, "unix:uid").equals(0)) {
      Files.setAttribute(node, "unix:uid", 65_534);
      Files.setAttribute(node, "unix:gid", 65_533);
    }
  }

  private static Object ownerOf(Path file) throws IOException {
    return Files.readAttributes(file, "unix:uid,gid");
  }

  @Test
  void shouldLeaveNoFileOfRootAfterACommandThatFailed() throws IOException {
    CommandRun run = CommandRun.of("skip", "1", "--why", "test", "--set", "hotpair.dir=" + node);
    assertEquals(1, run.exitCode(), run.err());
    assertEquals(ownerOf(node), ownerOf(node.resolve("node-0-events.jsonl")));
    for (Path file : TestFiles.walk(node).toList()) {
      assertEquals(ownerOf(node), ownerOf(file), file.toString());
    }
  }

  @Test
  void shouldLeaveOlderFilesAndTheTargetsOfLinksAlone() throws Exception {
    Path old = Files.createDirectory(node.resolve("lost+found"));
    Files.setLastModifiedTime(old, FileTime.fromMillis(0));
    Path soft = Files.createFile(temp.resolve("soft"));
    Path hard = Files.createFile(temp.resolve("hard"));
    Files.createSymbolicLink(node.resolve("soft"), soft);
    Files.createLink(node.resolve("hard"), hard);
    StringWriter err = new StringWriter();
    Path written =
        RootOwnedFiles.transferAfter(
            node, new PrintWriter(err), () -> Files.createFile(node.resolve("written")));
    assertEquals(ownerOf(node), ownerOf(written));
    for (Path file : List.of(old, soft, hard)) {
      assertEquals(ownerOf(temp), ownerOf(file), file.toString());
    }
    assertEquals("", err.toString());
  }
}
