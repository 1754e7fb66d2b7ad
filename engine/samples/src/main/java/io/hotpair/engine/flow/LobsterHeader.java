package io.hotpair.engine.flow;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Detects a header row. LOBSTER writes no header, but spreadsheets, pandas and R do. */
final class LobsterHeader {
  /** The value that {@link #firstColumn} returns if the row is not a header. */
  static final int NONE = -1;

  /** The words that identify each column, in column order. */
  private static final List<List<String>> WORDS =
      List.of(
          List.of("time"),
          List.of("type", "event"),
          List.of("order"),
          List.of("size", "quantity", "qty", "volume", "shares"),
          List.of("price"),
          List.of("direction", "side"));

  private LobsterHeader() {}

  /**
   * Returns the index of the first data column, or {@link #NONE} if the row is not a header. The
   * index is 1 if an unnamed column of row numbers comes first, and otherwise 0.
   *
   * @throws IllegalArgumentException if the header shows that the columns are in the wrong order
   */
  static int firstColumn(List<String> cells) {
    final int first = cells.get(0).isEmpty() ? 1 : 0;
    final List<String> names = cells.subList(first, cells.size());
    if (names.size() < WORDS.size() || !(areNumbered(names) || areWords(names))) {
      return NONE;
    }
    for (int i = 0; i < WORDS.size(); i++) {
      final String name = names.get(i).toLowerCase(Locale.ROOT);
      for (int other = 0; other < WORDS.size(); other++) {
        if (other != i && isNamed(name, other) && !isNamed(name, i)) {
          throw new IllegalArgumentException(names.get(i));
        }
      }
    }
    return first;
  }

  private static boolean isNamed(String name, int column) {
    return WORDS.get(column).stream().anyMatch(name::contains);
  }

  private static boolean areWords(List<String> names) {
    return names.stream().noneMatch(name -> name.matches("[-+.]?[0-9].*"));
  }

  /**
   * Detects the default header of pandas: 0, 1, 2 and so on. No order looks like this, because 5 is
   * not a valid direction.
   */
  private static boolean areNumbered(List<String> names) {
    return IntStream.range(0, names.size()).allMatch(i -> names.get(i).equals(Integer.toString(i)));
  }
}
