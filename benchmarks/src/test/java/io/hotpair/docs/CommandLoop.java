package io.hotpair.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.benchmarks.Bench;
import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.command.OneLineErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Arrays;
import picocli.CommandLine;

/**
 * Runs many commands in one JVM, because most commands take less time than JVM startup. Each input
 * line is a command with tab-separated words. Its output is followed by its exit code.
 */
public final class CommandLoop {
  /** The prefix of the line with the exit code. */
  static final String END = "exit code of the manual's command: ";

  private CommandLoop() {}

  /** Returns whether a command is a benchmark. The benchmarks are not part of the archive. */
  static boolean isBench(String[] words) {
    return words[0].equals("bench");
  }

  /** Returns the command-line parser for a command. */
  static CommandLine line(String[] words) {
    return OneLineErrors.install(new CommandLine(isBench(words) ? Bench.class : Hotpair.class))
        .setCaseInsensitiveEnumValuesAllowed(true);
  }

  /** Returns the arguments for that parser. */
  static String[] arguments(String[] words) {
    return isBench(words) ? Arrays.copyOfRange(words, 1, words.length) : words;
  }

  /** Runs until standard input closes. */
  public static void main(String[] none) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String next = in.readLine(); next != null; next = in.readLine()) {
      String[] words = next.split("\t", -1);
      int exitCode = line(words).execute(arguments(words));
      System.out.println();
      System.out.println(END + exitCode);
    }
    System.exit(0);
  }
}
