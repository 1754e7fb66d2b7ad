package io.hotpair.benchmarks.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.engine.process.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a section's command through the checkout's launcher. Each section therefore starts with a
 * new JVM, and with the options that a reader gets who copies the command from the page.
 */
record SectionRunner(Path checkout, Profile profile, Inputs inputs, PrintWriter out) {
  static final String LAUNCHER = "hotpair";

  SectionResult run(Section section, Origin origin) throws IOException {
    List<String> arguments = section.arguments(profile, inputs);
    String shown = forPublication("./" + LAUNCHER + " " + String.join(" ", arguments));
    out.println(section + ": " + shown);
    out.flush();
    String date = LocalDate.now(ZoneOffset.UTC).toString();
    Path file = Files.createTempFile("hotpair-" + section + "-", ".json");
    try {
      List<String> command = new ArrayList<>(List.of(checkout.resolve(LAUNCHER).toString()));
      command.addAll(arguments);
      command.addAll(List.of("--json", file.toString()));
      String failure = forPublication(execute(command));
      String json = forPublication(Files.readString(file).replace(" --json " + file, ""));
      if (json.isEmpty()) {
        String why = failure.isEmpty() ? "the command wrote no results" : failure;
        return new SectionResult(origin, date, profile, shown, why, null, null);
      }
      boolean isMatrix = section == Section.FAULTS;
      return new SectionResult(
          origin,
          date,
          profile,
          shown,
          failure,
          isMatrix ? null : BenchResult.JSON.readValue(json, BenchResult.class),
          isMatrix ? BenchResult.JSON.readValue(json, MatrixResult.class) : null);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private String forPublication(String text) {
    return inputs.withoutDirectories(text).replace(checkout + "/", "");
  }

  /** Runs a command, and returns its last line of output if it fails, or else "". */
  private String execute(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command).directory(checkout.toFile()).redirectErrorStream(true).start();
    // The command stops its own processes when it receives SIGTERM.
    Thread stopper = new Thread(() -> stop(process), "results-stopper");
    Runtime.getRuntime().addShutdownHook(stopper);
    String last = "";
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.println("  " + line);
        out.flush();
        if (!line.isBlank()) {
          last = line.strip();
        }
      }
    }
    int exitCode = process.onExit().join().exitValue();
    try {
      Runtime.getRuntime().removeShutdownHook(stopper);
    } catch (IllegalStateException shuttingDown) {
      throw new CommandException(
          "interrupted. The finished sections are stored. To measure the others, repeat this"
              + " command with --resume",
          shuttingDown);
    }
    return exitCode == 0 ? "" : "exit code " + exitCode + ": " + last;
  }

  private static void stop(Process process) {
    process.toHandle().destroy();
    process.onExit().join();
  }
}
