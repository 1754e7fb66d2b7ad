package io.hotpair.benchmarks.system;

import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The cores that the user has given to a process.
 *
 * @param numbers the cores in ascending order, or none if the process may use any core
 */
public record Cores(List<Integer> numbers) {
  public static final Cores ANY = new Cores(List.of());

  private static final Pattern RANGE = Pattern.compile("([0-9]{1,4})(?:-([0-9]{1,4}))?");

  /** Parses a list such as {@code 2-5,8}. */
  public static Cores parse(String text) {
    TreeSet<Integer> numbers = new TreeSet<>();
    for (String part : text.split(",", -1)) {
      Matcher range = RANGE.matcher(part.strip());
      int first = range.matches() ? Integer.parseInt(range.group(1)) : -1;
      int last = first < 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
      if (first < 0 || last < first) {
        throw new IllegalArgumentException(
            "'" + text + "' is not a list of cores. Write it as 2-5,8");
      }
      IntStream.rangeClosed(first, last).forEach(numbers::add);
    }
    return new Cores(List.copyOf(numbers));
  }

  public int count() {
    return numbers.size();
  }

  /** Returns whether this many threads can have a core each, with one left for all others. */
  public boolean haveRoomFor(int busyThreads) {
    return count() > busyThreads;
  }

  /** Returns the last cores, one for each busy thread, or none if there is no room for that. */
  public Cores busy(int busyThreads) {
    return haveRoomFor(busyThreads)
        ? new Cores(List.copyOf(numbers.subList(count() - busyThreads, count())))
        : ANY;
  }

  /** Returns the cores that {@link #busy} leaves. */
  public Cores rest(int busyThreads) {
    return new Cores(List.copyOf(numbers.subList(0, count() - busy(busyThreads).count())));
  }

  /** Returns the wrapper command that confines a process to these cores. */
  List<String> prefix() {
    return numbers.isEmpty() ? List.of() : List.of("taskset", "-c", toString());
  }

  @Override
  public String toString() {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
