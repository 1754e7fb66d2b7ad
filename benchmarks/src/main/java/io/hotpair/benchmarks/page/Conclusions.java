package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Spread;
import java.util.ArrayList;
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
        "On shared cores, after a warm-up, Hotpair answers an order in a median of %s µs against Aeron Cluster's %s µs, and its p99 is %s against %s µs.",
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
        "Its clients wait %s against %s ms after the primary is killed, and %s against %s ms after it hangs in a calm cluster, with Aeron Cluster's timeouts reduced.",
        own(Section.KILLED, SectionLayout.GAP),
        peer(Section.KILLED, SectionLayout.GAP),
        own(Section.STOPPED, SectionLayout.GAP),
        peer(Section.STOPPED, SectionLayout.GAP));
  }

  /** Returns the sentence with the comparisons that Hotpair lost, which the README repeats. */
  Optional<String> losses() {
    List<String> lost =
        Stream.of(
                slowestSlice(),
                ifHigher("its launch takes %s against %s ms", Section.COLD, SectionLayout.LAUNCH),
                ifHigher(
                    "its typical cold p99 is %s against %s µs", Section.COLD, SectionLayout.P99),
                ifHigher(
                    "it stores %s against %s bytes per order",
                    Section.HEADLINE, SectionLayout.DISK))
            .flatMap(Optional::stream)
            .toList();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    List<String> clauses = new ArrayList<>(lost);
    if (clauses.size() > 1) {
      clauses.add("and " + clauses.removeLast());
    }
    return Optional.of("Compared with Aeron Cluster, " + String.join(", ", clauses) + ".");
  }

  private Optional<String> slowestSlice() {
    Optional<Double> own =
        ownValues(Section.SATURATION, SectionLayout.SATURATED_RATE).map(Spread::least);
    Optional<Double> peer =
        peerValues(Section.SATURATION, SectionLayout.SATURATED_RATE).map(Spread::least);
    return sentence(
            "its saturated rate falls as low as %s against %s orders/s",
            own.map(Tables::rounded), peer.map(Tables::rounded))
        .filter(_ -> own.orElseThrow() < peer.orElseThrow());
  }

  /** Returns the clause with both medians, if Hotpair's is the higher one. */
  private Optional<String> ifHigher(String form, Section section, Row row) {
    return sentence(form, own(section, row), peer(section, row))
        .filter(_ ->
            ownValues(section, row).orElseThrow().median()
                > peerValues(section, row).orElseThrow().median());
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
