package io.hotpair.engine.internal.text;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StackTracesTest {
  private static final StackTraceElement USER =
      new StackTraceElement(StackTraces.USER_LOADER, null, null, "my.Book", "add", "Book.java", 17);
  private static final StackTraceElement OWN =
      new StackTraceElement("io.hotpair.engine.Caller", "call", "Caller.java", 1);
  private static final StackTraceElement LIBRARY =
      new StackTraceElement("org.library.Parser", "parse", "Parser.java", 2);

  private static <T extends Throwable> T at(T error, StackTraceElement... frames) {
    error.setStackTrace(frames);
    return error;
  }

  @Test
  void shouldShowTheUsersExceptionAndItsCauseWithoutTheFramesThatLeadThere() {
    Throwable cause = at(new ArithmeticException("zero"), LIBRARY, USER, OWN);
    Throwable thrown = at(new IllegalStateException("two\nlines", cause), USER, OWN);

    assertEquals(
        List.of(
            "java.lang.IllegalStateException: two lines",
            "at my.Book.add(Book.java:17)",
            "Caused by: java.lang.ArithmeticException: zero",
            "at org.library.Parser.parse(Parser.java:2)",
            "at my.Book.add(Book.java:17)"),
        StackTraces.ofUser(at(new SnapshotException("wrapped", thrown), OWN)));
  }

  @Test
  void shouldKeepTheUsersLineBeneathADeepStack() {
    StackTraceElement[] frames =
        Stream.concat(
                Collections.nCopies(500, LIBRARY).stream(), Collections.nCopies(500, USER).stream())
            .toArray(StackTraceElement[]::new);

    List<String> lines = StackTraces.ofUser(at(new StackOverflowError(), frames));

    assertEquals(43, lines.size());
    assertContains(StackTraces.indented(lines), "\n\t...\n\tat my.Book.add(Book.java:17)");
  }

  @Test
  void shouldNotBlameTheUserForTheNodesOwnFailures() {
    Stream.of(
            at(new IllegalStateException(), LIBRARY, OWN),
            at(new SnapshotException("corrupt"), OWN, USER, OWN),
            at(new OutOfMemoryError(), USER, OWN),
            at(new UncheckedIOException(at(new IOException("full"), OWN, USER)), OWN, USER))
        .forEach(error -> assertEquals(List.of(), StackTraces.ofUser(error)));
  }

  @Test
  void shouldDescribeAnExceptionWhoseMessageThrows() {
    Throwable lazy =
        new IllegalStateException() {
          @Override
          public String getMessage() {
            throw new NullPointerException();
          }
        };

    List<String> lines = StackTraces.of(at(new RuntimeException("outer", at(lazy, USER)), USER));

    assertEquals("Caused by: " + lazy.getClass().getName(), lines.get(2));
  }
}
