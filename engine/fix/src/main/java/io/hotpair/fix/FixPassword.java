package io.hotpair.fix;

import io.hotpair.gateway.access.FileContent;
import io.hotpair.gateway.access.Passwords;
import java.io.IOException;
import java.nio.CharBuffer;

/** A command that prints an entry for the password file ({@code fix.passwords}). */
public final class FixPassword {
  private static final int MIN_LENGTH = 12;

  /** A check takes about 50 ms of CPU time. */
  private static final int ITERATIONS = 100_000;

  private FixPassword() {}

  /**
   * Prompts for the password, or reads it from standard input, and prints the entry.
   *
   * @param arguments the counterparty's CompID and Username
   * @throws IOException if the password cannot be read without echoing it
   */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 2 || String.join("", arguments).matches(".*\\s.*")) {
      System.err.println("usage: java io.hotpair.fix.FixPassword COMPID USERNAME");
      System.exit(2);
    }
    char[] password = PasswordPrompt.read();
    if (password.length < MIN_LENGTH
        || password.length >= FixOutput.VALUE_CAPACITY
        || CharBuffer.wrap(password).chars().anyMatch(c -> c < ' ' || c > '~')) {
      System.err.println(
          "the password must have "
              + MIN_LENGTH
              + " to "
              + (FixOutput.VALUE_CAPACITY - 1)
              + " printable ASCII characters");
      System.exit(2);
    }
    System.out.println(line(arguments[0], arguments[1], password));
  }

  static String line(String compId, String user, char[] password) {
    return Passwords.line(compId, user, password, ITERATIONS);
  }

  static Passwords parse(FileContent file) throws IOException {
    return new Passwords(
        file, /* ignoresCase= */ false, "fix.passwords", FixPassword.class.getName());
  }
}
