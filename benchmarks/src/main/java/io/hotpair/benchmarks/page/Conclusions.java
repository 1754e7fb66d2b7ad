package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Spread;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the main results in five sentences. A sentence is left out if it lacks a figure. */
record Conclusions(Map<Section, SectionResult> results) {
  List<String> sentences() {
    return Stream.of(latency(), rate(), failover(), losses(), worst())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> latency() {
    return sentence(
        "Once warm, Hotpair answers an order in a median of %s µs against Aeron Cluster's %s µs, and its p99 is %s against %s µs.",
        own(Section.HEADLINE, SectionLayout.P50),
        peer(Section.HEADLINE, SectionLayout.P50),
        own(Section.HEADLINE, SectionLayout.P99),
        peer(Section.HEADLINE, SectionLayout.P99));
  }

  private Optional<String> rate() {
    return sentence(
        "Saturated, it answers %s against %s orders/s from one session%s, and %s against %s from 16 sessions%s.",
        own(Section.SATURATION, SectionLayout.SATURATED_RATE),
        peer(Section.SATURATION, SectionLayout.SATURATED_RATE),
        Optional.of(doubt(Section.SATURATION, SectionLayout.SATURATED_RATE)),
        own(Section.SATURATION, SectionLayout.RATE_OF_16),
        peer(Section.SATURATION, SectionLayout.RATE_OF_16),
        Optional.of(doubt(Section.SATURATION, SectionLayout.RATE_OF_16)));
  }

  private Optional<String> failover() {
    return sentence(
        "Clients wait %s against %s ms after the primary is killed, and %s against %s ms after it hangs.",
        own(Section.KILLED, SectionLayout.GAP),
        peer(Section.KILLED, SectionLayout.GAP),
        own(Section.STOPPED, SectionLayout.GAP),
        peer(Section.STOPPED, SectionLayout.GAP));
  }

  /** Returns the sentence with Hotpair's worst comparisons, which the README repeats. */
  Optional<String> losses() {
    return sentence(
        "Its saturated rate falls as low as %s orders/s against Aeron Cluster's %s, its launch takes %s against %s ms, and it stores %s against %s bytes per order.",
        ownValues(Section.SATURATION, SectionLayout.SATURATED_RATE).map(Conclusions::least),
        peerValues(Section.SATURATION, SectionLayout.SATURATED_RATE).map(Conclusions::least),
        own(Section.COLD, SectionLayout.LAUNCH),
        peer(Section.COLD, SectionLayout.LAUNCH),
        own(Section.HEADLINE, SectionLayout.DISK),
        peer(Section.HEADLINE, SectionLayout.DISK));
  }

  /** Returns the sentence with Hotpair's worst latencies, which the README repeats. */
  Optional<String> worst() {
    return sentence(
        "Its p99 reaches %s µs with a thousand traders, %s µs in a burst, and %s µs after a cold start.",
        ownValues(Section.TRADERS, SectionLayout.P99).map(Conclusions::most),
        ownValues(Section.BURST, SectionLayout.FIRST_P99.at(ResultsPage.BURST))
            .map(Conclusions::most),
        ownValues(Section.COLD, SectionLayout.P99).map(Conclusions::most));
  }

  Optional<String> own(Section section, Row row) {
    return ownValues(section, row).map(it -> Tables.rounded(it.median()));
  }

  Optional<String> peer(Section section, Row row) {
    return peerValues(section, row).map(it -> Tables.rounded(it.median()));
  }

  /** Returns a remark if chance could explain the difference from the peer, and otherwise "". */
  String doubt(Section section, Row row) {
    return peerValues(section, row)
        .flatMap(peer -> Tables.pairsWith(results.get(section).bench(), row, peer))
        .map(Tables::doubt)
        .orElse("");
  }

  private static String least(Spread values) {
    return Tables.rounded(values.least());
  }

  private static String most(Spread values) {
    return Tables.rounded(values.most());
  }

  private Optional<Spread> ownValues(Section section, Row row) {
    return bench(section).flatMap(it -> row.in(it, Tables.HOTPAIR));
  }

  private Optional<Spread> peerValues(Section section, Row row) {
    return bestPeer(section).flatMap(setup -> row.in(results.get(section).bench(), setup));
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
