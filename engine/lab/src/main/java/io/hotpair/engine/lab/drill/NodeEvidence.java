package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.ProvenJournal;
import io.hotpair.engine.lab.drill.proof.ReferenceRun;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.operator.inspect.Comparison;
import io.hotpair.engine.operator.inspect.RecordDiff;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.report.Json;
import io.hotpair.journal.record.EpochTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The final state of a component's nodes, and the result of a reference run over their journal. The
 * maps are keyed by each node's display letter.
 *
 * @param prefix the text that precedes each printed line about the component
 * @param lastSequence the sequence number up to which all journals match
 * @param digests each node's digest in hexadecimal, as in the event log
 * @param level the sequence of the last record that all nodes had applied before the first node
 *     stopped. The journals may contain later records, which timers have added.
 */
record NodeEvidence(
    String prefix,
    Optional<String> difference,
    long lastSequence,
    List<Long> epochs,
    Map<String, String> digests,
    Map<String, Long> applied,
    long level,
    List<Long> versions,
    ReferenceRun.Result reference) {

  /**
   * Collects the final state of a component's nodes.
   *
   * @param reference a function that performs the reference run. Its argument contains the last
   *     applied sequence of each node.
   */
  static NodeEvidence of(
      DrilledComponent component,
      ProvenJournal journal,
      long level,
      Function<Collection<Long>, ReferenceRun.Result> reference) {
    PairSite site = component.site();
    Map<String, String> digests = new TreeMap<>();
    Map<String, Long> applied = new TreeMap<>();
    for (int nodeId : site.replicaIds()) {
      String letter = site.letterOf(nodeId);
      digests.put(letter, "unknown");
      applied.put(letter, 0L);
      for (LoggedEvent event : component.observer().events()) {
        if (event.is("stopped") && event.isFrom(nodeId)) {
          digests.put(letter, event.text("digest"));
          applied.put(letter, event.number("applied"));
        }
      }
    }
    List<Comparison> comparisons = compare(site);
    long last = comparisons.stream().mapToLong(Comparison::last).min().orElse(0);
    EpochTable epochs = journal.reader().epochs().upTo(last);
    return new NodeEvidence(
        site.prefix(),
        difference(comparisons, level),
        last,
        LongStream.range(0, epochs.size()).mapToObj(i -> epochs.epochAt((int) i)).toList(),
        digests,
        applied,
        level,
        component.observer().versions(),
        reference.apply(applied.values()));
  }

  /** Compares the first node's journal with each other journal. */
  static List<Comparison> compare(PairSite site) {
    ServiceKind service = ServiceKind.of(site.settings());
    List<Path> journals = site.replicaIds().stream().map(site::directoryOf).toList();
    return journals.stream()
        .skip(1)
        .map(other -> new RecordDiff(journals.get(0), other, service).compare(scan -> {}))
        .toList();
  }

  /**
   * Describes the first difference between the journals, if any. A shorter journal does not count
   * as different if it is a prefix of the other journal and reaches at least sequence {@code
   * level}.
   */
  static Optional<String> difference(List<Comparison> comparisons, long level) {
    return comparisons.stream()
        .filter(each -> !each.isEqual() && !(each.isPrefix() && each.last() >= level))
        .map(Comparison::text)
        .findFirst();
  }

  List<String> problems() {
    List<String> problems = new ArrayList<>();
    difference.ifPresent(text -> problems.add(prefix + text));
    long due = Math.min(level, lastSequence);
    applied.forEach((letter, last) -> {
      if (last < due) {
        problems.add(prefix + "node " + letter + " had applied " + last + " of " + due);
      }
    });
    digests.forEach((letter, digest) -> {
      String expected = Long.toHexString(reference.digestAt(applied.get(letter)));
      if (!digest.equals(expected)) {
        problems.add(
            prefix
                + "node "
                + letter
                + "'s digest "
                + digest
                + " is not the reference run's "
                + expected);
      }
    });
    return problems;
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%sjournals %s to record %,d, epochs %s; digests: nodes %s, reference %s",
        prefix,
        difference.isEmpty() ? "equal" : "DIFFERENT",
        lastSequence,
        epochs,
        digests.values(),
        Long.toHexString(reference.digest()));
  }

  void addTo(Json json) {
    Json all = Json.of(digests, digest -> digest);
    json.put("digests", all.put("reference", Long.toHexString(reference.digest())));
    json.put("sequence", lastSequence).put("epochs", epochs).put("versions", versions);
  }
}
