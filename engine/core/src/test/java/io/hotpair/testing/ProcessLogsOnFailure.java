package io.hotpair.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Adds the state of a test's processes to its failure: the end of each event log and output file in
 * the test's {@link TempDir} fields. JUnit deletes those files after the test. The build registers
 * this extension for all tests that have it on their class path.
 */
public final class ProcessLogsOnFailure implements TestExecutionExceptionHandler {
  private static final int MAX_FILES = 16;
  private static final int MAX_LINES = 12;
  private static final int MAX_LINE_LENGTH = 400;

  /** Other files, such as the logs in a browser's profile, must not displace the event logs. */
  private static final Comparator<Path> EVENT_LOGS_FIRST =
      Comparator.comparing((Path file) -> !file.toString().endsWith(".jsonl"))
          .thenComparing(Comparator.naturalOrder());

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    if (!(failure instanceof TestAbortedException)) {
      Object test = context.getRequiredTestInstance();
      for (Path directory :
          AnnotationSupport.findAnnotatedFieldValues(test, TempDir.class, Path.class)) {
        attach(directory, failure);
      }
    }
    throw failure;
  }

  static void attach(Path directory, Throwable failure) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path log :
          files
              .filter(ProcessLogsOnFailure::isLog)
              .sorted(EVENT_LOGS_FIRST)
              .limit(MAX_FILES)
              .toList()) {
        failure.addSuppressed(new LogTail(directory.relativize(log) + " ends with:" + tail(log)));
      }
    } catch (IOException | UncheckedIOException e) {
      failure.addSuppressed(e);
    }
  }

  private static boolean isLog(Path file) {
    return file.toString().matches(".*\\.(jsonl|out|log)") && Files.isRegularFile(file);
  }

  private static String tail(Path log) throws IOException {
    List<String> lines = new String(Files.readAllBytes(log), UTF_8).lines().toList();
    StringBuilder text = new StringBuilder();
    for (String line : lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size())) {
      text.append("\n    ").append(line, 0, Math.min(line.length(), MAX_LINE_LENGTH));
    }
    return text.toString();
  }

  /** Carries text only, without a stack trace. */
  private static final class LogTail extends Exception {
    LogTail(String text) {
      super(text, null, false, false);
    }
  }
}
