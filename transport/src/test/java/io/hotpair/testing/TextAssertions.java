package io.hotpair.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.function.Executable;

/** Assertions on messages and output. A failure shows the whole text. */
public final class TextAssertions {
  private TextAssertions() {}

  public static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> "'" + part + "' is not in: " + text);
    }
  }

  /** Expects an exception whose message contains all the parts, and returns that message. */
  public static String assertFails(
      Class<? extends Throwable> type, Executable action, String... parts) {
    String message = assertThrows(type, action).getMessage();
    assertContains(message, parts);
    return message;
  }
}
