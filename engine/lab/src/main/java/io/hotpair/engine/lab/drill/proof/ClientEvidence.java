package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A client's results, compared with the reference run.
 *
 * @param lost the number of unanswered operations; always 0 for a killed client, which could not
 *     wait for answers
 * @param repeated the number of operations that were answered or applied more than once
 * @param mismatched the number of answers that differ from those of the reference run
 * @param uncompared the number of answers that could not be compared because their records were
 *     pruned
 * @param firstMismatch a description of the first mismatch, or null
 */
public record ClientEvidence(
    long offered,
    long answered,
    long lost,
    long repeated,
    long mismatched,
    long outOfOrder,
    long uncompared,
    String firstMismatch) {
  public static ClientEvidence of(ClientHistory client, ReferenceRun.Result reference) {
    AnswerLog answers = client.answers();
    return new ClientEvidence(
        answers.offered(),
        answers.answered(),
        client.isKilled() ? 0 : answers.offered() - answers.answered(),
        answers.repeated() + reference.repeated(),
        reference.mismatched(),
        answers.outOfOrder(),
        reference.uncompared(),
        reference.firstMismatch());
  }

  /**
   * Adds another client's error counts to this client's. The offered and answered counts remain
   * those of this client.
   */
  public ClientEvidence with(ClientEvidence other) {
    return new ClientEvidence(
        offered,
        answered,
        lost + other.lost,
        repeated + other.repeated,
        mismatched + other.mismatched,
        outOfOrder + other.outOfOrder,
        uncompared + other.uncompared,
        firstMismatch);
  }

  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (offered == 0) {
      problems.add("nothing was offered");
    }
    if (lost != 0) {
      problems.add(lost + " operations were never answered");
    }
    if (repeated != 0) {
      problems.add(repeated + " operations were answered or applied more than once");
    }
    if (outOfOrder != 0) {
      // The client must deliver answers in operation order, even across failures.
      problems.add(outOfOrder + " answers came out of order");
    }
    if (mismatched != 0) {
      problems.add(mismatched + " answers differ from the reference run's: " + firstMismatch);
    }
    return problems;
  }

  public Json json() {
    return new Json()
        .put("offered", offered)
        .put("answered", answered)
        .put("lost", lost)
        .put("repeated", repeated)
        .put("mismatched", mismatched)
        .put("outOfOrder", outOfOrder)
        .put("uncompared", uncompared);
  }

  public String text() {
    return String.format(
        Locale.ROOT,
        "offered %,d  answered %,d  lost %d  repeated %d  mismatched %d  out of order %d",
        offered,
        answered,
        lost,
        repeated,
        mismatched,
        outOfOrder);
  }
}
