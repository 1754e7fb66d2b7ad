package io.hotpair.engine.command;

import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Validates options before a command starts its work. */
public final class OptionChecks {
  private OptionChecks() {}

  /** Throws a usage error if {@code isInRange} is false. */
  public static void require(CommandSpec spec, boolean isInRange, String what, String range) {
    if (!isInRange) {
      throw new ParameterException(spec.commandLine(), what + ": must be " + range);
    }
  }

  /** Throws a usage error if the value is outside the inclusive range. */
  public static void requireIn(CommandSpec spec, String option, long value, long least, long most) {
    require(spec, value >= least && value <= most, option + " " + value, least + " to " + most);
  }

  /** Throws if an output file cannot be written. Does nothing if the file is null. */
  public static void requireWritable(String option, Path file) {
    if (file == null) {
      return;
    }
    Path parent = file.toAbsolutePath().getParent();
    if (!Files.isDirectory(parent) || !Files.isWritable(parent) || Files.isDirectory(file)) {
      throw new CommandException(
          option + " " + file + " cannot be written. Give a file in an existing directory");
    }
  }
}
