package io.hotpair.engine.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Joins the continued lines of a {@code .properties} file, and drops its comments.
 *
 * <p>A list is read as it looks in an editor: comment lines and invisible characters are not part
 * of it. Other values keep the JDK's reading, because any character may belong to a path.
 */
final class LogicalLines {
  private static final Pattern LIST_KEY =
      Pattern.compile(
          "[\\w.-]+\\.(users|nodes|observers|watchdogs|sites|gateways|hosts|components|link|replicas)[ =:]");
  private static final Pattern WORD_END = Pattern.compile("\\w\\\\$");
  private static final Pattern KEY = Pattern.compile("[\\w.-]+");
  private static final Pattern SYSTEM_KEY =
      Pattern.compile("(system|component)\\.[\\w.-]+ *(=|: )");
  private static final Pattern ZERO_WIDTH =
      Pattern.compile("[\\p{Cf}\\p{InVariationSelectors}\\x{34F}]");
  private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\s]");
  private static final Pattern INDENT = Pattern.compile("^[ \\t\\f]+");
  private static final Pattern KEY_INDENT = Pattern.compile("^" + WrittenValue.BLANK + "+");

  private final Deque<String> unread;

  private LogicalLines(String text) {
    unread = new ArrayDeque<>(text.lines().toList());
  }

  /** Returns one line for each key and its value, with their escapes. */
  static List<String> of(String text) {
    return new LogicalLines(text).read();
  }

  private List<String> read() {
    List<String> lines = new ArrayList<>();
    while (!unread.isEmpty()) {
      String first = KEY_INDENT.matcher(unread.remove()).replaceFirst("");
      if (LIST_KEY.matcher(asSeen(first)).lookingAt()) {
        lines.add(joinList(first));
      } else if (!first.isEmpty() && !isComment(first)) {
        lines.add(joinValue(first));
      }
    }
    return lines;
  }

  private String joinValue(String first) {
    StringBuilder joined = new StringBuilder();
    String line = first;
    while (isContinued(line)) {
      joined.append(line, 0, line.length() - 1);
      line = INDENT.matcher(next()).replaceFirst("");
    }
    return joined.append(line).toString();
  }

  private String joinList(String first) {
    StringBuilder joined = new StringBuilder();
    String line = first;
    for (String seen = asSeen(line); isContinued(seen); seen = asSeen(line)) {
      joined.append(seen, 0, seen.length() - 1);
      // If the last entry is commented out, the backslash before it must not swallow the next key.
      boolean mayEnd = skipComments() || !isContinued(line);
      line = mayEnd && isAtKey() ? "" : next();
      // Two users without a comma must not merge into one valid name.
      if (first.contains(".users")
          && INDENT.matcher(line).lookingAt()
          && WORD_END.matcher(seen).find()) {
        joined.append(' ');
      }
    }
    return joined.append(asSeen(line)).toString();
  }

  private String next() {
    return unread.isEmpty() ? "" : unread.remove();
  }

  private String peek() {
    return unread.isEmpty() ? "" : asSeen(unread.element());
  }

  private boolean skipComments() {
    int before = unread.size();
    while (isComment(peek())) {
      unread.remove();
    }
    return unread.size() < before;
  }

  private boolean isAtKey() {
    Matcher key = KEY.matcher(peek());
    return (key.lookingAt() && Setting.of(key.group()) != null)
        || SYSTEM_KEY.matcher(peek()).lookingAt();
  }

  private static String asSeen(String line) {
    return SPACE.matcher(ZERO_WIDTH.matcher(line).replaceAll("")).replaceAll(" ").strip();
  }

  private static boolean isComment(String line) {
    return line.startsWith("#") || line.startsWith("!");
  }

  private static boolean isContinued(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 == 1;
  }
}
