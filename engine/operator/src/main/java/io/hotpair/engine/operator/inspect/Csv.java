package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.text.JsonText;
import java.util.regex.Pattern;

/** Writes CSV fields (RFC 4180) that neither a spreadsheet nor a terminal executes. */
final class Csv {
  /** Quotes do not stop a formula. An apostrophe counts too, so that the prefix can be removed. */
  private static final Pattern FORMULA = Pattern.compile("\\s*[=+@'-]");

  /** A spreadsheet that expects semicolons ignores our quotes, and would start a cell here. */
  private static final Pattern INNER_FORMULA = Pattern.compile("[;\n](?=[\\s\"]*[=+@-])");

  private Csv() {}

  /** Quotes a text. A JSON object keeps its meaning, because the escapes are those of JSON. */
  static String field(String text) {
    return quoted(FORMULA.matcher(text).lookingAt() ? "'" + text : text);
  }

  /** Like {@link #field}, and also keeps a name such as 007 or 1/2 from becoming a number. */
  static String name(String text) {
    return quoted(text.isEmpty() || Character.isLetter(text.charAt(0)) ? text : "'" + text);
  }

  private static String quoted(String text) {
    if (text.isEmpty()) {
      return "";
    }
    String safe =
        INNER_FORMULA
            .matcher(text)
            .replaceAll(it -> it.group().equals(";") ? "\\\\u003b" : "\\\\n");
    StringBuilder out = new StringBuilder("\"");
    for (int i = 0; i < safe.length(); i++) {
      char c = safe.charAt(i);
      switch (c) {
        case '"' -> out.append("\"\"");
        case '\n' -> out.append(c);
        default -> JsonText.appendVisible(out, c);
      }
    }
    return out.append('"').toString();
  }
}
