package io.hotpair.engine.internal.text;

import java.util.Locale;
import java.util.regex.Pattern;

/** Shows the invisible characters of a text. */
public final class VisibleText {
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

  private VisibleText() {}

  /** Prepares input for an error message: invisible characters are shown as their code points. */
  public static String of(String text) {
    return INVISIBLE
        .matcher(text)
        .replaceAll(found -> String.format(Locale.ROOT, "<U+%04X>", found.group().codePointAt(0)));
  }
}
