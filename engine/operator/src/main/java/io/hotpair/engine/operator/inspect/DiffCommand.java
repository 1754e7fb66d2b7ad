package io.hotpair.engine.operator.inspect;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two journals, or two replays. */
@Command(
    name = "diff",
    description = {
      "Finds the first record in which two journals differ. With --replays, it replays "
          + "both journals instead, and finds the first operation whose answer or resulting "
          + "state differs. If you give only one journal, it replays that journal twice.",
      "The exit code is 0 if they are equal, and 1 if they differ or cannot be read."
    })
final class DiffCommand extends Tool {

  @Parameters(index = "0", paramLabel = "A", description = "A node's directory.")
  private Path left;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "B",
      description = "Another node's directory. With --replays, the default is A.")
  private Path right;

  @Mixin private ServiceOption service;

  @Option(
      names = "--replays",
      description = "Compare the service's answers and state instead of the records.")
  private boolean isReplays;

  @Option(
      names = "--prefix",
      description =
          "Allow one journal to be longer than the other. Use this option if a node is "
              + "still running.")
  private boolean isPrefixFine;

  @Override
  List<Path> directories() {
    return right == null ? List.of(left) : List.of(left, right);
  }

  @Override
  int run(Lines lines) {
    refuseIf(right == null && !isReplays, "give two directories, or --replays");
    Path other = right == null ? left : right;
    Comparison result;
    try (ProgressBar bar = progressOf(left)) {
      result =
          isReplays
              ? new ReplayDiff(left, other, service.choiceFor(left)).compare(bar)
              : new RecordDiff(left, other, service.choiceIn(left)).compare(bar::onRecord);
    }
    lines.print(result.text());
    boolean isFine = result.isEqual() || (result.isPrefix() && isPrefixFine);
    return isFine ? FINE : FAILED;
  }
}
