package io.hotpair.engine.command;

import io.hotpair.engine.backup.BackupException;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.flow.FlowException;
import io.hotpair.engine.internal.host.NativeAccess;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.internal.text.Spelling;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.process.CommandException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.journal.disk.SystemError;
import io.hotpair.transport.TransportException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * Prints each error as one line. A stack trace follows only if the user's code has thrown, or if
 * the error is unexpected and thus indicates a bug.
 */
public final class OneLineErrors {
  /** The exit code that shells report for a process terminated by SIGINT. */
  private static final int INTERRUPTED_EXIT = 130;

  private static final Pattern PATH = Pattern.compile("(?<![\\w.])/[\\w./-]+");

  private OneLineErrors() {}

  /**
   * Sets a command's error handlers. Also initializes the classes that a report needs, because a
   * class stays unusable if its initializer runs out of memory.
   */
  public static CommandLine install(CommandLine command) {
    var unused = List.of(OutOfMemory.HEAP, SystemError.NO_SPACE);
    return command
        .setParameterExceptionHandler(OneLineErrors::onWrongParameter)
        .setExecutionExceptionHandler(OneLineErrors::onFailure);
  }

  /** Reports an invalid option, and returns the exit code. */
  public static int onWrongParameter(CommandLine.ParameterException error, String[] arguments) {
    CommandLine command = error.getCommandLine();
    String problem = unknownCommand(error).orElseGet(() -> line(error) + meantOption(error));
    print(command, problem + "; see '" + command.getCommandSpec().qualifiedName() + " --help'");
    return CommandLine.ExitCode.USAGE;
  }

  /** Describes a mistyped command, with the command that it resembles most. */
  private static Optional<String> unknownCommand(CommandLine.ParameterException error) {
    Set<String> names = error.getCommandLine().getSubcommands().keySet();
    if (!(error instanceof CommandLine.UnmatchedArgumentException unmatched)
        || names.isEmpty()
        || unmatched.getUnmatched().isEmpty()
        || unmatched.getUnmatched().get(0).startsWith("-")) {
      return Optional.empty();
    }
    String typed = unmatched.getUnmatched().get(0);
    return Optional.of(
        "there is no command '"
            + typed
            + "'"
            + Spelling.nearest(typed, names)
                .map(name -> " (did you mean '" + name + "'?)")
                .orElse(""));
  }

  /** Names the option that a mistyped one resembles most, if there is one. */
  private static String meantOption(CommandLine.ParameterException error) {
    if (!(error instanceof CommandLine.UnmatchedArgumentException unmatched)) {
      return "";
    }
    List<String> names =
        error.getCommandLine().getCommandSpec().options().stream()
            .filter(option -> !option.hidden())
            .map(CommandLine.Model.OptionSpec::longestName)
            .toList();
    // Without the dashes, because they would count as two matching letters.
    List<String> words = names.stream().map(name -> name.replaceFirst("^-+", "")).toList();
    return unmatched.getUnmatched().stream()
        .filter(typed -> typed.startsWith("-"))
        .flatMap(typed -> Spelling.nearest(typed.replaceAll("^-+|=.*", ""), words).stream())
        .findFirst()
        .map(word -> " (did you mean '" + names.get(words.indexOf(word)) + "'?)")
        .orElse("");
  }

  /** Reports an exception from a command, and returns the exit code. */
  public static int onFailure(
      Exception error, CommandLine command, CommandLine.ParseResult parseResult) {
    if (error instanceof SettingsException refusal) {
      print(command, line(error) + traceOf(error));
      boolean isServer = command.getCommand() instanceof Subcommand each && each.isServer();
      return isServer && refusal.isRetryable()
          ? CommandLine.ExitCode.SOFTWARE
          : CommandLine.ExitCode.USAGE;
    }
    if (error instanceof InterruptedException) {
      print(command, "interrupted; all child processes were stopped");
      return INTERRUPTED_EXIT;
    }
    if (hasUserMessage(error) || OutOfMemory.in(error) != null) {
      print(command, describe(error) + traceOf(error));
    } else if (!traceOf(error).isEmpty()) {
      print(command, "the service has thrown " + describe(error) + traceOf(error));
    } else {
      print(command, "unexpected error: " + error);
      error.printStackTrace(command.getErr());
    }
    return CommandLine.ExitCode.SOFTWARE;
  }

  /**
   * Reports an {@link Error}, which picocli does not catch. Rethrows the error if it has no known
   * remedy.
   */
  public static int onError(Error error, CommandLine command) {
    if (OutOfMemory.in(error) != null) {
      print(command, describe(error));
      return CommandLine.ExitCode.SOFTWARE;
    }
    try {
      NativeAccess.require();
    } catch (NativeAccess.UnavailableException e) {
      print(command, line(e));
      return CommandLine.ExitCode.SOFTWARE;
    }
    throw error;
  }

  private static boolean hasUserMessage(Throwable error) {
    return error instanceof CommandException
        || error instanceof BackupException
        || error instanceof FlowException
        || error instanceof JournalException
        || error instanceof NativeAccess.UnavailableException
        || error instanceof NotDoneException
        || error instanceof RegisterException
        || error instanceof ReplayMismatchException
        || error instanceof SnapshotException
        || error instanceof TransportException;
  }

  /**
   * Formats an error's message as one line. Adds the class name if the message was not written for
   * users.
   */
  public static String describe(Throwable error) {
    OutOfMemoryError memory = OutOfMemory.in(error);
    if (memory == null) {
      return hasUserMessage(error)
          ? line(error)
          : error.getClass().getSimpleName() + ": " + line(error);
    }
    String advice = OutOfMemory.describe(memory) + "; JVM options go in HOTPAIR_JAVA_OPTIONS";
    if (!hasUserMessage(error)) {
      return advice;
    }
    return line(error).contains(advice) ? line(error) : line(error) + "; " + advice;
  }

  /** Returns the lines that follow a message if the user's code has thrown, or an empty string. */
  public static String traceOf(Throwable error) {
    return error instanceof CommandException failure && !failure.trace().isEmpty()
        ? failure.trace()
        : StackTraces.indented(StackTraces.ofUser(error));
  }

  private static String line(Throwable error) {
    String line = String.valueOf(error.getMessage()).replaceAll("\\s*[\\r\\n]+\\s*", " ");
    Matcher path = PATH.matcher(line);
    if (!line.contains("inodes") && path.find() && SystemError.NO_SPACE.isIn(line)) {
      line += Shortage.ofInodes(Path.of(path.group())).map(". "::concat).orElse("");
    }
    // Java reports this for a file name that the locale's charset cannot encode.
    return line.contains("unmappable characters")
        ? line + "; start Java with LC_ALL=C.UTF-8"
        : line;
  }

  private static void print(CommandLine command, String message) {
    command.getErr().println("hotpair: " + message);
    command.getErr().flush();
  }
}
