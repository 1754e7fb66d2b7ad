package io.hotpair.engine.internal.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the word that a mistyped one was meant to be. */
public final class Spelling {
  private Spelling() {}

  /** Returns the nearest word that is at most two edits away, or that begins like the typed one. */
  public static Optional<String> nearest(String typed, Collection<String> words) {
    String lower = typed.toLowerCase(Locale.ROOT);
    int limit = Math.min(2, lower.length() / 2);
    return words.stream()
        .filter(
            word -> edits(lower, word) <= limit || (lower.length() > 2 && word.startsWith(lower)))
        .min(Comparator.comparingInt(word -> edits(lower, word)));
  }

  /**
   * Returns the system properties that would be known keys but for their prefix, case or
   * separators, each with that key.
   */
  public static Map<String, String> misspeltProperties(String prefix, Predicate<String> isKnown) {
    Map<String, String> meant = new TreeMap<>();
    for (String key : System.getProperties().stringPropertyNames()) {
      String[] parts = key.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".").split("(?<=\\.)", 2);
      boolean isNear = !key.startsWith(prefix) && parts.length == 2 && edits(parts[0], prefix) <= 2;
      if (isNear && isKnown.test(prefix + parts[1])) {
        meant.put(key, prefix + parts[1]);
      }
    }
    return meant;
  }

  /** Counts inserted, deleted, replaced and swapped letters. */
  public static int edits(String one, String other) {
    int[][] edits = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replaced = edits[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
        if (i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], 1 + edits[i - 2][j - 2]);
        }
      }
    }
    return edits[one.length()][other.length()];
  }
}
