package io.hotpair.engine.tools;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two journals, or two replays. */
@Command(
    name = "diff",
    description = {
      "Finds the first record in which two journals differ, byte by byte; or, with --replays, the"
          + " first operation whose answer or state differs between two replays: of one journal,"
          + " because the service is not deterministic, or of two.",
      "Exit code 0 if they are equal, 1 if they differ or cannot be read."
    })
final class DiffCommand extends Tool {

  @Parameters(index = "0", paramLabel = "A", description = "directory of a node")
  private Path left;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "B",
      description = "directory of another node; with --replays A again by default")
  private Path right;

  @Mixin private ServiceOption service;

  @Option(names = "--replays", description = "compare what the service answers and its state")
  private boolean isReplays;

  @Option(
      names = "--prefix",
      description = "one may go on behind the end of the other, as a running node's does")
  private boolean isPrefixFine;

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
