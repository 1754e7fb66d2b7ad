package io.hotpair.fix;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.text.Spelling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds system properties that were meant for the gateway, but have no effect or a wrong one. */
final class Typos {
  private static final String PASSWORDS = "fix.passwords";
  private static final String KEYSTORE = "fix.keystore";
  private static final List<String> LISTS =
      List.of("fix.sessions", "fix.drop.copies", "fix.daily.resets");
  private static final List<String> SINGLE_VALUES =
      List.of(
          "fix.host",
          "fix.port",
          "fix.comp.id",
          "fix.day.end",
          "fix.day.orders.expire",
          "fix.sending.time.tolerance.s",
          PASSWORDS,
          KEYSTORE,
          "fix.keystore.password.file");
  private static final List<String> KNOWN =
      Stream.concat(LISTS.stream(), SINGLE_VALUES.stream()).toList();
  private static final Pattern SEPARATOR = Pattern.compile("[\\s;]");

  private Typos() {}

  /**
   * Returns the warnings. They quote no unknown property's value, which could be a password.
   *
   * @throws IllegalArgumentException if a typo would let anyone log on
   */
  static List<String> check(Properties given) {
    List<String> warnings = new ArrayList<>();
    for (String key : new TreeSet<>(given.stringPropertyNames())) {
      Optional<String> meant = meant(key);
      if (LISTS.contains(key)) {
        checkList(key, given.getProperty(key), warnings);
      } else if (meant.equals(Optional.of(PASSWORDS))
          && !key.equals(PASSWORDS)
          && lacks(given, PASSWORDS)) {
        throw new IllegalArgumentException(
            "there is no property "
                + key
                + ", so anyone could log on: set "
                + PASSWORDS
                + " instead");
      } else if (!KNOWN.contains(key) && (meant.isPresent() || key.startsWith("fix."))) {
        warnings.add(
            "there is no property "
                + key
                + ", so it is ignored"
                + meant.map(each -> "; did you mean " + each + "?").orElse(""));
      }
    }
    checkProtection(given, PASSWORDS, Setting.GATEWAY_PASSWORDS, "anyone can log on", warnings);
    checkProtection(given, KEYSTORE, Setting.GATEWAY_KEYSTORE, "TLS is off", warnings);
    return warnings;
  }

  /** Returns the warnings for the program's arguments, of which it takes none. */
  static List<String> checkArguments(String... arguments) {
    List<String> warnings = new ArrayList<>();
    for (String argument : arguments) {
      String key = argument.replaceFirst("(?s)=.*", "");
      if (lacks(System.getProperties(), PASSWORDS)
          && meant(key.replaceFirst("^-+D?", "")).equals(Optional.of(PASSWORDS))) {
        throw new IllegalArgumentException(
            "the argument "
                + key
                + " is ignored, so anyone could log on: put -D"
                + PASSWORDS
                + " before the class name");
      }
      warnings.add("the argument " + key + " is ignored; properties go before the class name");
    }
    return warnings;
  }

  /** Returns the known property that a key resembles. The prefix, too, may be misspelt. */
  private static Optional<String> meant(String key) {
    String lower = key.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
    if (lower.matches("(hotpair\\.)?fix\\.?(pass?(wo?r?d)?s?|pwds?)(\\.?(file|path))?")) {
      return Optional.of(PASSWORDS);
    }
    // Other libraries have short properties such as jmx.port.
    int limit = lower.startsWith("fi") ? 2 : 1;
    return KNOWN.stream()
        .filter(each -> Spelling.edits(lower, each) <= limit)
        .min(Comparator.comparingInt(each -> Spelling.edits(lower, each)));
  }

  private static void checkList(String key, String list, List<String> warnings) {
    Arrays.stream(list.split(","))
        .map(String::strip)
        .filter(compId -> SEPARATOR.matcher(compId).find())
        .map(compId -> key + " has '" + compId + "' as one CompID; is a comma missing?")
        .forEach(warnings::add);
  }

  private static void checkProtection(
      Properties given, String key, Setting similar, String impact, List<String> warnings) {
    if (given.containsKey(key) && lacks(given, key)) {
      warnings.add(key + " is empty, so " + impact);
    } else if (lacks(given, key) && !lacks(given, similar.key())) {
      warnings.add(
          similar.key() + " applies only to the SoupBinTCP gateway, so " + impact + "; set " + key);
    }
  }

  private static boolean lacks(Properties given, String key) {
    return given.getProperty(key, "").isEmpty();
  }
}
