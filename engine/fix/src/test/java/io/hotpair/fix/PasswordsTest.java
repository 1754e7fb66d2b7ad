package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordsTest {
  private static final char[] OLD = "correct horse".toCharArray();
  private static final char[] NEW = "battery staple".toCharArray();

  @TempDir private Path directory;

  private Path file(String... lines) throws IOException {
    return Files.write(directory.resolve("passwords"), List.of(lines));
  }

  @Test
  @Tag("slow")
  void shouldKnowTheNewPasswordAndTheOldOneWhileItsLineIsThere() throws IOException {
    String old = Passwords.line("ALICE", "alice", OLD);
    Passwords passwords = new Passwords(file("# traders", "", old));
    assertTrue(passwords.verify("ALICE", "alice", OLD));
    assertFalse(passwords.verify("ALICE", "alice", NEW));
    assertFalse(passwords.verify("ALICE", "alice", new char[0]));
    assertFalse(passwords.verify("BOB", "alice", OLD));
    assertFalse(passwords.verify("ALICE", "bob", OLD));

    String changed = Passwords.line("ALICE", "alice", NEW);
    file(old, changed);
    assertTrue(passwords.verify("ALICE", "alice", OLD));
    assertTrue(passwords.verify("ALICE", "alice", NEW));
    file(changed);
    assertFalse(passwords.verify("ALICE", "alice", OLD));
  }

  @Test
  void shouldSaltEachLine() {
    assertNotEquals(Passwords.line("A", "a", OLD), Passwords.line("A", "a", OLD));
  }

  @Test
  void shouldRefuseALineThatProtectsNothing() throws IOException {
    Path file = file("ALICE alice 0 c2FsdA== aGFzaA==");
    IOException refused = assertThrows(IOException.class, () -> new Passwords(file));
    assertTrue(refused.getMessage().contains("no iterations or no salt"), refused.getMessage());
  }

  @Test
  void shouldNotQuoteAPasswordThatWasWrittenIntoTheFile() throws IOException {
    Path file = file("ALICE alice correct horse battery");
    Throwable error = assertThrows(IOException.class, () -> new Passwords(file));
    for (; error != null; error = error.getCause()) {
      assertFalse(error.getMessage().contains("correct"), error.getMessage());
    }
  }

  @Test
  void shouldNameTheLineThatItCannotRead() throws IOException {
    Path file = file("# traders", "ALICE alice secret");
    assertEquals(
        "line 2 of fix.passwords "
            + file
            + ": it has 3 fields instead of 5. Create the line with io.hotpair.fix.FixPassword",
        assertThrows(IOException.class, () -> new Passwords(file)).getMessage());
  }
}
