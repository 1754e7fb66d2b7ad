package io.hotpair.fix;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a password from standard input without echoing it. {@link Console} is not sufficient,
 * because it is unavailable when standard output is redirected, for example to append to the
 * password file.
 */
final class PasswordPrompt {
  private static final String PROMPT = "Password: ";

  private PasswordPrompt() {}

  /** Returns an empty password at the end of the input. */
  static char[] read() throws IOException {
    boolean isTerminal;
    try {
      isTerminal = stty("-echo");
    } catch (IOException e) {
      return readWithoutStty(e);
    }
    if (!isTerminal) {
      return readLine();
    }
    // Use a shutdown hook, so that Ctrl-C also restores the terminal.
    Runtime.getRuntime().addShutdownHook(new Thread(PasswordPrompt::restoreEcho));
    System.err.print(PROMPT);
    char[] password = readLine();
    System.err.println();
    return password;
  }

  @SuppressWarnings("SystemConsoleNull") // From Java 25, it is null again without a terminal.
  private static char[] readWithoutStty(IOException cause) throws IOException {
    Path input = Path.of("/proc/self/fd/0");
    if (Files.isSymbolicLink(input)
        && !Files.readSymbolicLink(input).toString().matches("/dev/(pts|tty|console).*")) {
      return readLine();
    }
    Console console = System.console();
    if (console == null) {
      throw new IOException(
          "the password would be visible, because stty cannot be run; install stty, or run this"
              + " command without redirection and copy the line that it prints",
          cause);
    }
    char[] password = console.readPassword(PROMPT);
    return password == null ? new char[0] : password;
  }

  private static char[] readLine() throws IOException {
    String line =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII)).readLine();
    return line == null ? new char[0] : line.toCharArray();
  }

  private static void restoreEcho() {
    try {
      stty("echo");
    } catch (IOException e) {
      System.err.println("the terminal's echo is still off; run: stty echo");
    }
  }

  /** Returns false if standard input is not a terminal. */
  private static boolean stty(String setting) throws IOException {
    Process stty =
        new ProcessBuilder("stty", setting)
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    return stty.onExit().join().exitValue() == 0;
  }
}
