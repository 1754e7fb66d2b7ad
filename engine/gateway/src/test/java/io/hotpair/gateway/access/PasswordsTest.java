package io.hotpair.gateway.access;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordsTest {
  private static final char[] OLD = "correct horse".toCharArray();
  private static final char[] NEW = "battery staple".toCharArray();

  @TempDir private Path directory;

  private Path file(String... lines) throws IOException {
    return Files.write(directory.resolve("passwords"), List.of(lines));
  }

  private static Passwords open(Path file) throws IOException {
    return new Passwords(FileContent.of(file), false, "the.setting", "the command");
  }

  private static String line(String realm, String user, char[] password) {
    return Passwords.line(realm, user, password, 100);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "ISO-8859-1, false"})
  void shouldReadAFileAsEditorsSaveIt(Charset charset, boolean hasMark) throws IOException {
    String text =
        String.join(
            "\r\n",
            (hasMark ? "\uFEFF" : "") + line("A", "a", OLD) + " # old",
            "  # Z\u00FCrich",
            charset.equals(StandardCharsets.UTF_8) ? "\u00A0" : "",
            "\t" + line("B", "#1", OLD).replace(' ', '\t') + "#new",
            "  #" + line("C", "c", OLD));
    Passwords passwords = open(Files.writeString(directory.resolve("passwords"), text, charset));
    assertTrue(passwords.verify("A", "a", OLD));
    assertTrue(passwords.verify("B", "#1", OLD));
    assertFalse(passwords.verify("C", "c", OLD));
    assertFalse(passwords.verify("A", "A", OLD));
  }

  @ParameterizedTest
  @CsvSource({"ISO-8859-1, Z\u00FCrich", "UTF-16, a", "UTF-16LE, a", "UTF-16BE, a"})
  void shouldNameAnotherEncodingAsTheCause(Charset charset, String user) throws IOException {
    Path file = Files.writeString(directory.resolve("passwords"), line("A", user, OLD), charset);

    assertFails(IOException.class, () -> open(file), "the.setting " + file + " is not in UTF-8");
  }

  @Test
  void shouldRefuseALineThatEndsEarly() throws IOException {
    String line = line("ALICE", "alice", OLD);
    Path file = file(line.substring(0, line.length() - 4));
    assertFails(IOException.class, () -> open(file), "line 1", "its hash has the wrong length");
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
    Passwords both = open(file(old, changed));
    assertTrue(both.verify("ALICE", "alice", OLD));
    assertTrue(both.verify("ALICE", "alice", NEW));
    Passwords replaced = open(file(changed));
    assertFalse(replaced.verify("ALICE", "alice", OLD));
    assertTrue(replaced.sharesPassword(both, "ALICE", "alice"));
    assertFalse(replaced.sharesPassword(passwords, "ALICE", "alice"));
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
