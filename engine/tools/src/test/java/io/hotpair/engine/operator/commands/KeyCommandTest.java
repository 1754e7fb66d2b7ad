package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyCommandTest {
  @TempDir private Path directory;

  private String key(String... options) {
    CommandRun run =
        CommandRun.of(List.of("key", directory.resolve("pair.key").toString()), options);
    return run.exitCode() == 0 ? run.out().strip() : run.exitCode() + " " + run.err();
  }

  @Test
  void shouldMakeAKeyOnceAndChangeItStepByStep() throws IOException {
    String first = key();
    assertTrue(first.matches(".*/pair.key: signs with key [0-9a-f]{16}"), first);
    assertEquals(first, key(), "it is there");
    String old = first.substring(first.length() - 16);

    String added = key("--add");
    assertTrue(added.startsWith(first + ", accepts "), added);
    assertTrue(key("--add").startsWith("1 "), "two are enough");
    String next = key("--next");
    assertTrue(next.contains(", accepts [" + old + "]"), next);
    String last = key("--drop");
    assertEquals(next.substring(0, next.indexOf(',')), last);
    assertFalse(last.contains(old), last);
    assertTrue(key("--drop").contains("only one key"));
    assertEquals(1, directory.toFile().list().length);
  }

  private static void assertOneLine(String result, String exitCode, String part) {
    assertTrue(result.startsWith(exitCode + " hotpair: ") && result.contains(part), result);
    assertEquals(1, result.lines().count(), result);
  }

  @Test
  void shouldRefuseABadFileInOneLineAndLeaveItUnchanged() throws IOException {
    Path file = directory.resolve("pair.key");
    assertOneLine(key("--add"), "1", "does not exist");
    assertOneLine(key("--client", "two words"), "2", "1 to 32 letters");
    key();
    Files.writeString(file, "");
    assertOneLine(key(), "1", "has 0 keys");
    assertOneLine(key("--add"), "1", "has 0 keys");
    assertEquals(0, Files.size(file));
    Files.write(file, new byte[] {-1, -2});
    assertOneLine(key(), "1", "not UTF-8 text");
    Files.delete(file);
    Files.createDirectory(file);
    assertOneLine(key(), "1", "is a directory");
    Files.delete(file);
    Files.createSymbolicLink(file, directory.resolve("gone"));
    assertOneLine(key(), "1", "is missing");
  }

  @Test
  void shouldKeepANameThatATabSeparatesFromItsKey() throws IOException {
    key("--client", "retail");
    Path file = directory.resolve("pair.key");
    Files.writeString(file, Files.readString(file).replace("\nretail ", "\nretail\t"));
    key("--add");
    assertEquals(2, Files.readAllLines(file).stream().filter(l -> l.startsWith("retail")).count());
  }

  @Test
  void shouldNameAClientsOwnKeys() throws IOException {
    assertTrue(key("--client", "retail").contains(": signs with key "));
    key("--add");
    Path file = directory.resolve("pair.key");
    assertEquals(2, Files.readAllLines(file).stream().filter(l -> l.startsWith("retail ")).count());
  }
}
