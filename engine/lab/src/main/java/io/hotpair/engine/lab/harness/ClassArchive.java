package io.hotpair.engine.lab.harness;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.process.CommandException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * A class data sharing (CDS) archive, from which a JVM maps classes instead of parsing and
 * verifying them. An archive is valid for one JDK and one list of jars. A JVM ignores any other.
 */
public final class ClassArchive {
  /** The environment variable that names the archive. The {@code hotpair} script sets it. */
  public static final String VARIABLE = "HOTPAIR_CLASS_ARCHIVE";

  /** The JVM option that selects an archive. */
  static final String OPTION = "-XX:SharedArchiveFile=";

  private static final long STEP_TIMEOUT_MS = 180_000;

  private ClassArchive() {}

  /** Returns the file that the environment names, which need not exist. */
  public static Optional<Path> ofEnvironment() {
    return Optional.ofNullable(System.getenv(VARIABLE)).filter(s -> !s.isEmpty()).map(Path::of);
  }

  /**
   * Creates or atomically replaces an archive for this JVM's JDK and jars. Running JVMs keep the
   * archive that they have mapped.
   *
   * @param training a main class that loads the classes to archive. It runs in a new JVM, and its
   *     argument is an empty directory.
   */
  public static void create(Path file, Class<?> training) throws IOException, InterruptedException {
    Path parent = file.toAbsolutePath().getParent();
    if (!Files.isWritable(parent)) {
      throw new CommandException(parent + " is not writable: run this command as its owner");
    }
    Path scratch = Files.createTempDirectory(parent, "training");
    try {
      Path classes = scratch.resolve("classes");
      Path draft = scratch.resolve("archive");
      String classPath = System.getProperty("java.class.path");
      run(
          "the training run",
          scratch,
          "-XX:DumpLoadedClassList=" + classes,
          "-cp",
          classPath,
          training.getName(),
          scratch.toString());
      run(
          "writing the archive",
          scratch,
          "-Xshare:dump",
          "-XX:SharedClassListFile=" + classes,
          OPTION + draft,
          "-cp",
          leadingJars(classPath));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      IoUtil.delete(scratch.toFile(), true);
    }
  }

  /** The JVM archives only jars, and they must be a prefix of the class path at run time. */
  private static String leadingJars(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator, -1))
        .takeWhile(entry -> entry.endsWith(".jar"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static void run(String step, Path scratch, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(JavaCommand.JAVA_HOME.resolve("bin/java").toString());
    command.addAll(JvmOptions.list());
    command.addAll(List.of("-Xms16m", "-Xmx256m", "-XX:TieredStopAtLevel=1"));
    // An archive that ZGC has written would be useless with every other collector.
    command.addAll(Collector.serial());
    command.add("-XX:ErrorFile=" + scratch.resolve("crash"));
    command.addAll(List.of(arguments));
    try (ChildProcess child = ChildProcess.start(step, command, scratch.resolve("output"))) {
      boolean hasEnded = child.awaitEnd(STEP_TIMEOUT_MS);
      if (!hasEnded || child.exitCode() != 0) {
        throw new CommandException(
            "no class data archive was created, so processes start more slowly: "
                + step
                + (hasEnded ? " failed: " : " did not finish: ")
                + child.lastLine());
      }
    }
  }
}
