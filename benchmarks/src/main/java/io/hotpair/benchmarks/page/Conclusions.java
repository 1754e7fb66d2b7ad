package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the main results in five sentences. A sentence is left out if it lacks a figure. */
record Conclusions(Map<Section, SectionResult> results) {
  private static final String ONE_USER = Tables.HOTPAIR + " one user";

  List<String> sentences() {
    return Stream.of(latency(), rate(), failover(), fsync(), worst())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> latency() {
    return sentence(
        "A warm cluster answers an order in a median of %s µs against Aeron Cluster's %s µs, and its p99 is %s against %s µs.",
        own(Section.HEADLINE, SectionLayout.P50),
        peer(Section.HEADLINE, SectionLayout.P50),
        own(Section.HEADLINE, SectionLayout.P99),
        peer(Section.HEADLINE, SectionLayout.P99));
  }

  private Optional<String> rate() {
    return sentence(
        "Saturated, it answers %s against %s orders/s from one session, and %s against %s from 16 sessions.",
        own(Section.SATURATION, SectionLayout.SATURATED_RATE),
        peer(Section.SATURATION, SectionLayout.SATURATED_RATE),
        own(Section.SATURATION, SectionLayout.RATE_OF_16),
        peer(Section.SATURATION, SectionLayout.RATE_OF_16));
  }

  private Optional<String> failover() {
    return sentence(
        "Clients wait %s against %s ms after the primary is killed, and %s against %s ms after it hangs.",
        own(Section.KILLED, SectionLayout.GAP),
        peer(Section.KILLED, SectionLayout.GAP),
        own(Section.STOPPED, SectionLayout.GAP),
        peer(Section.STOPPED, SectionLayout.GAP));
  }

  private Optional<String> fsync() {
    return sentence(
        "With an fsync before each answer, the median is %s against %s µs.",
        own(Section.FORCED, SectionLayout.P50), peer(Section.FORCED, SectionLayout.P50));
  }

  /** Returns the sentence with Hotpair's worst figures, which the README repeats. */
  Optional<String> worst() {
    return sentence(
        "A thousand traders have a median of %s µs against one trader's %s µs, and a burst's p99 is %s µs against a steady %s µs.",
        own(Section.TRADERS, SectionLayout.P50),
        bench(Section.TRADERS).flatMap(it -> SectionLayout.P50.medianIn(it, ONE_USER)),
        own(Section.BURST, SectionLayout.FIRST_P99.at(ResultsPage.BURST)),
        own(Section.BURST, SectionLayout.STEADY_P99.at(ResultsPage.BURST)));
  }

  Optional<String> own(Section section, Row row) {
    return bench(section).flatMap(it -> row.medianIn(it, Tables.HOTPAIR));
  }

  Optional<String> peer(Section section, Row row) {
    return bestPeer(section).flatMap(setup -> row.medianIn(results.get(section).bench(), setup));
  }

  /** A section's first row selects Aeron Cluster's setup, so that no two setups are mixed. */
  private Optional<String> bestPeer(Section section) {
    return bench(section).flatMap(SectionLayout.of(section).rows().get(0)::bestPeerIn);
  }

  /** Conclusions have no room for caveats, so they omit failed and meaningless runs. */
  Optional<BenchResult> bench(Section section) {
    return Optional.ofNullable(results.get(section))
        .filter(result -> result.failure().isEmpty() && result.profile() != Profile.SMOKE)
        .map(SectionResult::bench);
  }

  @SafeVarargs
  private static Optional<String> sentence(String form, Optional<String>... figures) {
    String text = form;
    for (Optional<String> figure : figures) {
      if (figure.isEmpty()) {
        return Optional.empty();
      }
      text = text.replaceFirst("%s", figure.get());
    }
    return Optional.of(text);
  }
}
