package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.replay.ReplayOutput;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select an audit's trader and period. */
final class AuditSelection {
  @Option(
      names = "--session-name",
      paramLabel = "NAME",
      required = true,
      description = "The trader's session name.")
  String name;

  @Option(
      names = "--owner",
      paramLabel = "N",
      split = ",",
      description = "The owner ids to which the service sends the trader's outputs, such as fills.")
  List<Long> owners = new ArrayList<>();

  @Option(names = "--no-owner", description = "State that the trader has no owner id.")
  boolean hasNoOwner;

  @Option(
      names = "--stream",
      paramLabel = "NAME",
      split = ",",
      description = "Also show the outputs on these public streams.")
  List<String> streams = new ArrayList<>();

  @Option(
      names = "--since",
      paramLabel = "T",
      converter = Timestamps.class,
      description = "Only messages at or after this time." + Timestamps.HELP)
  long sinceNs;

  @Option(
      names = "--until",
      paramLabel = "T",
      converter = Timestamps.class,
      description = "Only messages at or before this time.")
  long untilNs = Long.MAX_VALUE;

  boolean hasEnd() {
    return untilNs != Long.MAX_VALUE;
  }

  boolean includes(long timestampNs) {
    return timestampNs >= sinceNs && timestampNs <= untilNs;
  }

  boolean isRecipientOf(ReplayOutput output) {
    return owners.contains(output.owner()) || streams.contains(output.stream());
  }

  boolean hasOutputs() {
    return !owners.isEmpty() || !streams.isEmpty();
  }

  boolean isOwnerUnknown() {
    return owners.isEmpty() && !hasNoOwner;
  }
}
