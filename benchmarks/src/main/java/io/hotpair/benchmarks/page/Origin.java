package io.hotpair.benchmarks.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.benchmarks.result.Machine;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32;

/**
 * The code and the machine that a result comes from. All results on a page have equal origins.
 *
 * @param commit the last commit that changed the code. Documentation and tests do not count.
 * @param changes a checksum of the uncommitted changes to the code, or "" if there are none
 * @param host a checksum of the machine's name and id, which tells identical machines apart
 */
record Origin(String commit, String changes, String machine, String jdk, String host) {
  private static final List<String> CODE =
      List.of("hotpair", ".mvn", ":(glob)**/pom.xml", ":(glob)**/src/main/**", ":(exclude)docs");
  private static final List<Path> HOST_FILES =
      List.of(Path.of("/etc/machine-id"), Path.of("/proc/sys/kernel/hostname"));
  private static final double MIB_PER_GIB = 1024;

  /** Returns the origin of results that are measured now, in the given Git checkout. */
  static Origin of(Path checkout) {
    try {
      String commit = git(checkout, "log", "-1", "--format=%h", "--abbrev=12").strip();
      if (commit.isEmpty()) {
        throw new IOException("no commit contains the code");
      }
      StringBuilder changes = new StringBuilder(git(checkout, "diff", "--no-ext-diff", "HEAD"));
      for (String added : git(checkout, "ls-files", "-o", "--exclude-standard").lines().toList()) {
        changes.append(added).append(read(checkout.resolve(added)));
      }
      StringBuilder host = new StringBuilder();
      for (Path file : HOST_FILES) {
        host.append(read(file));
      }
      Machine machine = Machine.here();
      return new Origin(
          commit, checksum(changes), describe(machine), machine.jvm(), checksum(host));
    } catch (IOException e) {
      throw new CommandException(
          "the page must name its commit, but Git cannot provide it ("
              + e.getMessage()
              + "). Run this command in a Git checkout, with git on the PATH",
          e);
    }
  }

  private static String describe(Machine machine) {
    return String.format(
        Locale.ROOT,
        "%s, %d cores, %.0f GiB of memory, %s",
        machine.processor(),
        machine.cores(),
        machine.memoryMb() / MIB_PER_GIB,
        machine.system());
  }

  private static String git(Path checkout, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", checkout.toString()));
    command.addAll(List.of(arguments));
    command.add("--");
    command.addAll(CODE);
    Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException(output.lines().findFirst().orElse("git failed"));
    }
    return output;
  }

  private static String read(Path file) throws IOException {
    return Files.isReadable(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
  }

  private static String checksum(CharSequence text) {
    CRC32 crc = new CRC32();
    crc.update(text.toString().getBytes(UTF_8));
    return text.isEmpty() ? "" : Long.toHexString(crc.getValue());
  }

  String code() {
    return commit + (changes.isEmpty() ? "" : ", with uncommitted changes (" + changes + ")");
  }

  /** Says how this origin differs from another one, which must not be equal. */
  String differenceFrom(Origin other) {
    if (!code().equals(other.code())) {
      return "commit " + code() + " instead of " + other.code();
    }
    return jdk.equals(other.jdk)
        ? "another machine (" + machine + ")"
        : "JDK " + jdk + " instead of " + other.jdk;
  }
}
