package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.AnswerGap;
import io.hotpair.engine.report.Json;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * What an injected fault cost, from its start until the cluster was fully redundant again.
 *
 * @param gap the first client's longest gap between answers
 * @param removals how many times a member was removed from the view
 */
public record FaultGap(Fault fault, AnswerGap gap, long removals) {
  String text() {
    return String.format(
        Locale.ROOT,
        "%s: longest gap between answers %,.1f ms, members removed %d",
        fault,
        gap.lengthMs(),
        removals);
  }

  Json json() {
    Long gapMicros = gap.isKnown() ? TimeUnit.NANOSECONDS.toMicros(gap.lengthNs()) : null;
    return new Json()
        .put("fault", fault.toString())
        .put("gapMicros", gapMicros)
        .put("removals", removals);
  }
}
