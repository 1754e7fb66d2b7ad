package io.hotpair.engine.drill.proof;

import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a client got for what it offered, beside the reference run. Lost is what was not answered
 * though it could wait for it; repeated, what was answered or applied more than once. Answers that
 * are not the reference run's are mismatched, the first in words or null, and those whose records
 * were pruned are uncompared.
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

  /** What this client offered and was answered, and what went wrong for either. */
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
      // The client hands answers over in the order of its operations, whatever fails meanwhile.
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
