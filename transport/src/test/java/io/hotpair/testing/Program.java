package io.hotpair.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A command line that a test runs as a process. */
public final class Program {
  /** The launcher of the JDK that runs the tests. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  private final ProcessBuilder builder;
  private Duration timeout = Await.PROCESSES.timeout();
  private String input = "";

  /** The exit code, standard output and standard error of a process. */
  public record Result(int exitCode, String out, String err) {}

  private Program(List<String> command) {
    builder = new ProcessBuilder(command);
  }

  /** Each word is converted to a string. A list or an array stands for its elements. */
  public static Program of(Object... words) {
    return new Program(flatten(words).toList());
  }

  private static Stream<String> flatten(Object word) {
    if (word instanceof Object[] array) {
      return Stream.of(array).flatMap(Program::flatten);
    }
    return word instanceof List<?> list ? flatten(list.toArray()) : Stream.of(word.toString());
  }

  /** A main class on the test's class path, with the JVM options that Hotpair requires. */
  public static Program java(List<String> options, Class<?> main, Object... arguments) {
    String required = "@" + TestFiles.HOME.resolve(".mvn/java-options");
    String archive = System.getenv("HOTPAIR_CLASS_ARCHIVE");
    List<String> classes =
        archive != null && Files.exists(Path.of(archive))
            ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off")
            : List.of();
    return bareJava(required, classes, options, main.getName(), arguments);
  }

  /** A JVM with the test's class path, but without the options that Hotpair requires. */
  public static Program bareJava(Object... words) {
    return of(JAVA, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), words);
  }

  /** Runs a command, and returns false if it fails or is not installed. */
  public static boolean succeeds(Object... words) {
    try {
      return of(words).run().exitCode() == 0;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  public Program in(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  /** Lets the program receive SIGHUP, which it inherits as ignored if the tests run under nohup. */
  public Program receivingHangups() {
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=HUP"));
    command.addAll(builder.command());
    builder.command(command);
    return this;
  }

  public Program env(String name, Object value) {
    builder.environment().put(name, value.toString());
    return this;
  }

  public Program input(String text) {
    input = text;
    return this;
  }

  public Program within(Duration otherTimeout) {
    timeout = otherTimeout;
    return this;
  }

  /** For a test that needs full control of the streams or the environment. */
  public ProcessBuilder builder() {
    return builder;
  }

  /** Starts the process with the test's standard error. The caller must end the process. */
  public Process start() throws IOException {
    return builder.redirectError(Redirect.INHERIT).start();
  }

  /** Starts the process, and appends both of its output streams to the log. */
  public Process start(Path log) throws IOException {
    return builder
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(log.toFile()))
        .start();
  }

  /** Runs the process, checks its exit code, and returns both output streams as one text. */
  public String expect(int exitCode) {
    builder.redirectErrorStream(true);
    Result result = run();
    assertEquals(exitCode, result.exitCode(), () -> result.out() + "\nfrom " + builder.command());
    return result.out();
  }

  /** Runs the process to its end. After the timeout, kills the process and fails the test. */
  public Result run() {
    try {
      // Unlike pipes, files block neither the process nor a test whose timeout has passed.
      Path streams = Files.createTempDirectory("hotpair-program-");
      try {
        return run(streams.resolve("out"), streams.resolve("err"));
      } finally {
        TestFiles.delete(streams);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted: " + builder.command(), e);
    }
  }

  private Result run(Path out, Path err) throws IOException, InterruptedException {
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      try (OutputStream keyboard = process.getOutputStream()) {
        keyboard.write(input.getBytes(UTF_8));
      }
      assertTrue(
          process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS),
          () ->
              "timed out: " + builder.command() + "\n" + TestFiles.text(out) + TestFiles.text(err));
      return new Result(process.exitValue(), TestFiles.text(out), TestFiles.text(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
