package io.hotpair.fix;

import static io.hotpair.fix.FixGatewayIT.WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS counterparties with correct and incorrect passwords. */
class FixAccessIT {
  private static final String PASSWORD = "correct horse battery";

  @TempDir private Path directory;

  private void makePassword(Path file, String compId) throws IOException {
    Program maker = Program.bareJava(FixPassword.class.getName(), compId, "alice");
    Program.Result made = maker.input(PASSWORD + "\n").run();
    assertEquals(0, made.exitCode(), made.err());
    Files.writeString(file, made.out(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /**
   * Searches only the node's journal segments, because other files appear and disappear while it
   * runs.
   */
  private boolean isInTheJournal(String text) throws IOException {
    Path segments = directory.resolve("node-0/segments");
    try (DirectoryStream<Path> all = Files.newDirectoryStream(segments, "[0-9]*")) {
      for (Path segment : all) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(segment)) {
          for (Path file : files) {
            String content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            if (content.contains(text)) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }

  @Test
  void shouldAcceptOnlyValidCredentials() throws Exception {
    Path passwords = directory.resolve("passwords");
    Files.writeString(passwords, FixPassword.line("AUDIT", "alice", PASSWORD.toCharArray()) + "\n");
    makePassword(passwords, "ALICE");
    GatewayAccess tls = TestKeystore.create(directory);
    Path keystore = tls.keystore();
    try (PairProcesses pair =
            new PairProcesses(
                directory,
                "-Dfix.passwords=" + passwords,
                "-Dfix.keystore=" + keystore,
                "-Dfix.keystore.password.file=" + tls.keystorePassword());
        Counterparty audit =
            Counterparty.encrypted("AUDIT", pair.port, directory, keystore, "a guess");
        Counterparty alice =
            Counterparty.encrypted("ALICE", pair.port, directory, keystore, PASSWORD)) {
      WAIT.until("alice is logged on", alice::isLoggedOn);
      alice.order(1, true);
      alice.order(2, false);
      WAIT.until("her orders trade", () -> alice.executions.size() == 4);
      assertEquals(List.of(), alice.surprises);
      WAIT.until("the other one is refused", () -> pair.hasLogged("AUDIT is disconnected"));
      assertTrue(pair.hasLogged("Username or Password is wrong, from 127.0.0.1"));
      assertFalse(audit.isLoggedOn());
      alice.changePassword(PASSWORD, "the next password");
      WAIT.until("her UserRequest is journaled", () -> isInTheJournal("35=BE"));
      assertTrue(isInTheJournal("553=alice"));
      assertFalse(isInTheJournal("925="), "a new password is");
      assertFalse(isInTheJournal("554="), "a password is");

      pair.hangUpGateway();
      WAIT.until("SIGHUP reloads", () -> pair.hasLogged("the settings are reloaded"));
      assertTrue(alice.isLoggedOn());
      Files.write(passwords, Files.readAllLines(passwords).subList(0, 1));
      WAIT.until("she is disconnected", () -> !alice.isLoggedOn());
      assertTrue(pair.hasLogged("ALICE is disconnected: its password was removed"));
    }
  }
}
