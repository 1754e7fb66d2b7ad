package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the real commands, and reads what they print. */
final class Operator {
  private final Cluster cluster;
  private final Path config;

  Operator(Cluster cluster) {
    this.cluster = cluster;
    config = cluster.newPath("command.properties");
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(Settings settings, Object... words) {
    CommandRun run = attempt(settings, words);
    assertEquals(0, run.exitCode(), () -> Arrays.toString(words) + ": " + run);
    return run.out();
  }

  CommandRun attempt(Settings settings, Object... words) {
    try {
      settings.store(config);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return execute(Stream.concat(Stream.of(words), Stream.of("--config", config)).toArray());
  }

  /** Runs a command whose words name its settings. */
  static CommandRun execute(Object... words) {
    CommandRun run = CommandRun.of(Stream.of(words).map(Object::toString).toArray(String[]::new));
    System.out.print(
        ("$ hotpair " + Arrays.toString(words) + "\n" + run.out() + run.err()).indent(4));
    return run;
  }

  /**
   * Runs {@code accept} or {@code promote} on a blocked watchdog, and confirms it as the command
   * proposes. Returns the output of the confirmed run, or nothing if the command was refused.
   */
  Optional<String> decide(String command) {
    // An active watchdog comes first, because a standby that lacks promises is blocked too.
    return cluster.watchdogs.stream()
        .max(Comparator.comparing(watchdog -> watchdog.state().isActive()))
        .filter(watchdog -> watchdog.state().isBlocked())
        .flatMap(watchdog -> decide(command, watchdog));
  }

  Optional<String> decide(String command, WatchdogHost watchdog) {
    return find("repeat the command with (.*)", attempt(watchdog.settings(), words(command)).err())
        .map(options -> attempt(watchdog.settings(), words(command + " " + options)))
        .filter(run -> run.exitCode() == 0)
        .map(CommandRun::out);
  }

  private static Object[] words(String line) {
    return line.split(" ", -1);
  }

  /** Returns the first group of a pattern that the text must contain. */
  static String read(String pattern, String text) {
    return find(pattern, text)
        .orElseThrow(() -> new AssertionError(pattern + " is not in " + text));
  }

  static Optional<String> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).findFirst();
  }
}
