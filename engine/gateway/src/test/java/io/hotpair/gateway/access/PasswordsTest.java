package io.hotpair.gateway.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordsTest {
  private static final char[] OLD = "correct horse".toCharArray();
  private static final char[] NEW = "battery staple".toCharArray();

  @TempDir private Path directory;

  private Path file(String... lines) throws IOException {
    return Files.write(directory.resolve("passwords"), List.of(lines));
  }

  private static Passwords open(Path file) throws IOException {
    return new Passwords(file, "the.setting", "the command");
  }

  private static String line(String realm, String user, char[] password) {
    return Passwords.line(realm, user, password, 100);
  }

  @Test
  void shouldReadAFileThatWasSavedOnWindows() throws IOException {
    Path file = file("\uFEFF" + line("ALICE", "alice", OLD) + "\r");
    assertTrue(open(file).verify("ALICE", "alice", OLD));
  }

  @Test
  void shouldKnowTheNewPasswordAndTheOldOneWhileItsLineIsThere() throws IOException {
    String old = line("ALICE", "alice", OLD);
    Passwords passwords = open(file("# traders", "", old));
    assertTrue(passwords.verify("ALICE", "alice", OLD));
    assertFalse(passwords.verify("ALICE", "alice", NEW));
    assertFalse(passwords.verify("ALICE", "alice", new char[0]));
    assertFalse(passwords.verify("BOB", "alice", OLD));
    assertFalse(passwords.verify("ALICE", "bob", OLD));

    String changed = line("ALICE", "alice", NEW);
    file(old, changed);
    assertTrue(passwords.verify("ALICE", "alice", OLD));
    assertTrue(passwords.verify("ALICE", "alice", NEW));
    file(changed);
    assertFalse(passwords.verify("ALICE", "alice", OLD));
  }

  @Test
  void shouldSaltEachLine() {
    assertNotEquals(line("A", "a", OLD), line("A", "a", OLD));
  }

  @Test
  void shouldRefuseALineThatProtectsNothing() throws IOException {
    Path file = file("ALICE alice 0 c2FsdA== aGFzaA==");
    IOException refused = assertThrows(IOException.class, () -> open(file));
    assertTrue(refused.getMessage().contains("no iterations or no salt"), refused.getMessage());
  }

  @Test
  void shouldNotQuoteAPasswordThatWasWrittenIntoTheFile() throws IOException {
    Path file = file("ALICE alice correct horse battery");
    Throwable error = assertThrows(IOException.class, () -> open(file));
    for (; error != null; error = error.getCause()) {
      assertFalse(error.getMessage().contains("correct"), error.getMessage());
    }
  }

  @Test
  void shouldNameTheLineThatItCannotRead() throws IOException {
    Path file = file("# traders", "ALICE alice secret");
    assertEquals(
        "line 2 of the.setting "
            + file
            + ": it has 3 fields instead of 5. Create the line with the command",
        assertThrows(IOException.class, () -> open(file)).getMessage());
  }
}
