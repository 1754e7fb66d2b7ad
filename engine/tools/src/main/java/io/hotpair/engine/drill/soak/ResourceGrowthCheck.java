package io.hotpair.engine.drill.soak;

import io.hotpair.engine.tools.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Checks that disk use and memory use level off. Compares the maximum in the last third of the
 * samples with the maximum in the middle third. The first third is ignored. Disk use gets an extra
 * allowance of one journal segment, because the journal grows by whole segments.
 */
record ResourceGrowthCheck(List<SoakSample> samples, long segmentBytes) {
  private static final int THIRDS = 3;
  private static final long ALLOWED_PERCENT = 110;
  private static final long ALLOWED_MEMORY_BYTES = 16L << 20;
  private static final int PERCENT = 100;

  static String rule() {
    return "criterion: from the second third of the run to the last, a node's disk use grows by at"
        + " most 10 % plus one journal segment, and its memory (without mapped files) by at most 10"
        + " % plus 16 MiB";
  }

  /** Returns a description of each resource whose use does not level off. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (samples.size() < 2 * THIRDS) {
      problems.add("only " + samples.size() + " samples: too few to judge");
      return problems;
    }
    for (String letter : samples.get(0).nodes().keySet()) {
      judge(letter, "disk use", NodeUsage::diskBytes, segmentBytes, problems);
      judge(letter, "memory", NodeUsage::memoryBytes, ALLOWED_MEMORY_BYTES, problems);
    }
    return problems;
  }

  private void judge(
      String letter,
      String what,
      ToLongFunction<NodeUsage> value,
      long allowedBytes,
      List<String> problems) {
    long before = most(letter, value, samples.size() / THIRDS, samples.size() * 2 / THIRDS);
    long last = most(letter, value, samples.size() * 2 / THIRDS, samples.size());
    if (last > before * ALLOWED_PERCENT / PERCENT + allowedBytes) {
      problems.add(
          "node "
              + letter
              + "'s "
              + what
              + " does not level off: "
              + Sizes.text(before)
              + " in the second third, "
              + Sizes.text(last)
              + " in the last");
    }
  }

  private long most(String letter, ToLongFunction<NodeUsage> value, int from, int to) {
    return samples.subList(from, to).stream()
        .mapToLong(sample -> value.applyAsLong(sample.nodes().get(letter)))
        .max()
        .orElse(0);
  }
}
