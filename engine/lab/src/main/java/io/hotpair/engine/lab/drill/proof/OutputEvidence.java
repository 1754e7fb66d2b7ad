package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.report.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of comparing the subscribers' outputs with those of the reference run.
 *
 * @param published the number of outputs that the reference run published
 * @param different the number of outputs that differ from the reference run's, or that the
 *     reference run did not publish
 * @param first a description of the first missed or different output, or null
 */
public record OutputEvidence(
    long published, long missed, long repeated, long outOfOrder, long different, String first) {

  public List<String> problems() {
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put(" outputs were missed, first " + first, missed);
    counts.put(" outputs came more than once", repeated);
    counts.put(" outputs came out of order", outOfOrder);
    counts.put(" outputs differ from the reference run's, first " + first, different);
    return counts.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .map(each -> each.getValue() + each.getKey())
        .toList();
  }

  public String text() {
    return String.format(
        Locale.ROOT,
        "outputs %,d, missed %d, repeated %d, out of order %d",
        published,
        missed + different,
        repeated,
        outOfOrder);
  }

  public Json json() {
    return new Json()
        .put("said", published)
        .put("missed", missed + different)
        .put("repeated", repeated)
        .put("outOfOrder", outOfOrder);
  }
}
