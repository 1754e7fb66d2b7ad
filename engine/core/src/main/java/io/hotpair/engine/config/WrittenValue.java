package io.hotpair.engine.config;

import io.hotpair.engine.internal.text.VisibleText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a setting's value as a person writes it in a file, on the command line or in a system
 * property.
 *
 * <p>People often use the quotes, comments and variables of other file formats. Taken literally,
 * such a value could name the wrong directory, and a node would start there without its journal.
 * This class therefore either interprets such syntax or rejects it.
 */
final class WrittenValue {
  /**
   * Matches whitespace, including the non-breaking and zero-width characters that {@link
   * String#strip} keeps.
   */
  static final String BLANK = "[\\p{Z}\\s\\p{Cf}]";

  private static final Pattern BLANK_ENDS = Pattern.compile("^" + BLANK + "+|" + BLANK + "+$");

  /** The quantifiers are possessive, because a greedy group uses stack space for each character. */
  private static final Pattern QUOTED =
      Pattern.compile("\"((?:[^\"]|\"\")*+)\"|'((?:[^']|'')*+)'", Pattern.DOTALL);

  private static final Pattern HALF_QUOTED =
      Pattern.compile("^[\"'`\u2018-\u201F\u00AB\u00BB]|[\"'`\u2018-\u201F\u00AB\u00BB]$");
  private static final Pattern COMMENT =
      Pattern.compile("(?:^|" + BLANK + ")[#;]|" + BLANK + "//|;$");
  private static final Pattern VARIABLE = Pattern.compile("^\\$\\w|\\$\\{|^%\\w+%");
  private static final Pattern PLAIN = Pattern.compile("[\\w./:,=-]+");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  private final Setting setting;
  private final String text;
  private final String origin;

  private WrittenValue(Setting setting, String text, String origin) {
    this.setting = setting;
    this.text = strip(text);
    this.origin = origin;
  }

  /** Parses the text, and returns the setting's value. */
  static String read(Setting setting, String text, String origin) {
    return new WrittenValue(setting, text, origin).read();
  }

  /** Removes all kinds of whitespace from both ends of the text. */
  static String strip(String text) {
    return BLANK_ENDS.matcher(text).replaceAll("");
  }

  /** Returns a text that parses to exactly this value. The text is quoted if necessary. */
  static String of(String value) {
    return PLAIN.matcher(value).matches() ? value : '"' + value.replace("\"", "\"\"") + '"';
  }

  /** Removes the quotes from a quoted text, and returns any other text unchanged. */
  static String unquote(String text) {
    Matcher quoted = QUOTED.matcher(text);
    if (!quoted.matches()) {
      return text;
    }
    return quoted.group(1) == null
        ? quoted.group(2).replace("''", "'")
        : quoted.group(1).replace("\"\"", "\"");
  }

  private String read() {
    String value = unquote(text);
    if (value.equals(text)) {
      refuseForeignForms();
      value = isPath() && text.startsWith("~") ? expandHome() : text;
    }
    if (value.isEmpty() && !setting.defaultValue().isEmpty()) {
      throw refuse(
          "is empty; remove it to use the default, "
              + setting.defaultValue()
              + (isDirectory() ? ", or write . for the working directory" : ""));
    }
    if (isDirectory()) {
      checkDirectory(value);
    }
    return value;
  }

  private void refuseForeignForms() {
    if (PLAIN.matcher(text).matches()) {
      return; // a gateway rereads its list of users all the time, and the searches below are slow
    }
    if (COMMENT.matcher(text).find()) {
      throw refuse("a comment needs a line of its own; if all of this is the value" + quoteIt());
    }
    if (CONTROL.matcher(text).find()) {
      throw refuse(
          "contains a control character; in a .properties file, write each backslash twice");
    }
    if (HALF_QUOTED.matcher(text).find()) {
      throw refuse(
          "needs the same straight quote at both ends, or none; if all of this is the value"
              + quoteIt());
    }
    if (VARIABLE.matcher(text).find()) {
      throw refuse("variables are not expanded; if all of this is the value" + quoteIt());
    }
  }

  private String expandHome() {
    String home = System.getProperty("user.home", "");
    if (!text.equals("~") && !text.startsWith("~/")) {
      throw refuse(
          "only ~/ is expanded, to the home directory; if all of this is the name" + quoteIt());
    }
    if (!home.startsWith("/")) {
      throw refuse("this process's user has no home directory; write the full path");
    }
    return home + text.substring(1);
  }

  private void checkDirectory(String value) {
    try {
      Path namesake = Path.of(text).toAbsolutePath();
      // A directory with the literal, unparsed name may contain a journal. Do not start in a
      // different directory.
      if (!value.equals(text) && Files.exists(namesake)) {
        throw refuse(
            "means "
                + value
                + ", but a directory with this literal name exists and may hold a journal. Move"
                + " that directory there, or write "
                + of(namesake.toString()));
      }
    } catch (InvalidPathException e) {
      throw refuse(
          "Java cannot represent this path in the locale's encoding, "
              + System.getProperty("sun.jnu.encoding")
              + ": start it with LC_ALL=C.UTF-8");
    }
  }

  private boolean isPath() {
    return setting.type().equals(SettingType.PATH);
  }

  private boolean isDirectory() {
    return setting.key().endsWith(".dir");
  }

  private String quoteIt() {
    return ", write " + of(text);
  }

  private SettingsException refuse(String why) {
    String shown = VisibleText.of(text);
    return new SettingsException(setting.key() + " = " + shown + " (" + origin + "): " + why);
  }
}
