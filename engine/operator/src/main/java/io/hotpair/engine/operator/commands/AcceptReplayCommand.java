package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.internal.storage.MismatchFile;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Accepts the new results of a replay that has differed from the node's stored digests (S9). */
@Command(
    name = "accept-replay",
    description = {
      "Accepts that a changed service replays old operations to other results. Run this on the host"
          + " of a node that has stopped with REPLAY_MISMATCH, then start the same build again.",
      "The new results replace those that clients have received. Subscribers get a gap instead"
          + " of the replaced outputs. The decision applies"
          + " only to that mismatch, so a repeated command changes nothing and exits with 1."
    })
public final class AcceptReplayCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "DIR", description = "The node's hotpair.dir.")
  private Path directory;

  @Parameters(index = "1", paramLabel = "ID", description = "The id from REPLAY_MISMATCH.")
  private String id;

  @Option(
      names = "--why",
      paramLabel = "TEXT",
      required = true,
      description = "Your reason for the decision, for the event log.")
  private String why;

  @Override
  public Integer call() throws Exception {
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          directory + " is not a directory. Run this on the node's host, with its hotpair.dir");
    }
    return RootOwnedFiles.transferAfter(directory, err(), this::accept);
  }

  private int accept() {
    MismatchFile file = new MismatchFile(LocalDisk.INSTANCE, directory);
    try {
      MismatchFile.Mismatch mismatch =
          file.read()
              .orElseThrow(() -> refusal("no node has stopped at a mismatch in " + directory));
      if (!mismatch.id().equals(id)) {
        throw refusal(
            "the node has stopped at another mismatch. Take the id from its latest REPLAY_MISMATCH");
      }
      if (mismatch.acceptedWhy() != null) {
        throw refusal("these results are already accepted. Start the node");
      }
      file.accept(mismatch, why);
      printLine(
          "the new results are accepted. The outputs from record "
              + (mismatch.matchedTo() + 1)
              + " to the journal's end will be reported to subscribers as gone. Start this node"
              + " with the same build. When it serves, start each other node with that build and an"
              + " empty directory");
      return 0;
    } catch (IOException e) {
      throw new CommandException("nothing was changed: " + directory + " is not usable: " + e, e);
    }
  }

  private static CommandException refusal(String cause) {
    return new CommandException("nothing was changed: " + cause);
  }
}
