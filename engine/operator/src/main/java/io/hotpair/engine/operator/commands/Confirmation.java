package io.hotpair.engine.operator.commands;

import io.hotpair.engine.process.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Asks an operator to confirm a plan that can lose data. */
final class Confirmation {
  private Confirmation() {}

  /**
   * Returns only if the operator types "yes" at a terminal.
   *
   * @param options the options that confirm the plan without a terminal.
   */
  static void require(PrintWriter out, String prompt, String options) {
    if (!isInputATerminal()) {
      throw new CommandException(
          "nothing was changed, because there is no terminal to ask for confirmation. To proceed,"
              + " repeat the command with "
              + options);
    }
    out.print(prompt);
    out.flush();
    String answer = readLine();
    if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
      throw new CommandException("not confirmed. Nothing was changed");
    }
  }

  private static boolean isInputATerminal() {
    try {
      String input = Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString();
      return input.matches("/dev/(pts|tty|console).*");
    } catch (IOException | UnsupportedOperationException e) {
      return Objects.nonNull(System.console()); // There is no /proc on this system.
    }
  }

  private static String readLine() {
    try {
      return new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .readLine();
    } catch (IOException e) {
      throw new CommandException("cannot read the confirmation: " + e + ". Nothing was changed", e);
    }
  }
}
