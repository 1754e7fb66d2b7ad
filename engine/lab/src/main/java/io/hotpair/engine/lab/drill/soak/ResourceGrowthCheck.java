package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.operator.inspect.Sizes;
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
    long before = most(letter, value, 1);
    long last = most(letter, value, 2);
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
              + " in the last"
              + stateGrowth(letter));
    }
  }

  /** Distinguishes a service whose state grows from a leak outside the state. */
  private String stateGrowth(String letter) {
    long before = most(letter, NodeUsage::snapshotBytes, 1);
    long last = most(letter, NodeUsage::snapshotBytes, 2);
    if (last <= before * ALLOWED_PERCENT / PERCENT) {
      return "";
    }
    return ". The service's state is growing: its snapshots went from "
        + Sizes.text(before)
        + " to "
        + Sizes.text(last)
        + ". Soak with operations that remove as much state as they add";
  }

  /** Returns the maximum in a third of the samples. The thirds are numbered from 0. */
  private long most(String letter, ToLongFunction<NodeUsage> value, int third) {
    return samples
        .subList(samples.size() * third / THIRDS, samples.size() * (third + 1) / THIRDS)
        .stream()
        .mapToLong(sample -> value.applyAsLong(sample.nodes().get(letter)))
        .max()
        .orElse(0);
  }
}
