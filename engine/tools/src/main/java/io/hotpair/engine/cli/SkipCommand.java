package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.snapshot.LeftOutOperation;
import io.hotpair.engine.internal.snapshot.SnapshotException;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Leaves an operation out on which the service throws. */
@Command(
    name = "skip",
    description = {
      "Has a node go on behind an operation on which its service throws, so that no replica can"
          + " apply it. Run it with the node's settings while no node runs, on each node's host.",
      "The operation stays in the journal, its client's answer is empty, and the event log keeps"
          + " what was thrown, and why it was left out."
    })
final class SkipCommand extends Subcommand {

  @Mixin private SettingsOptions options;

  @Parameters(paramLabel = "SEQUENCE", description = "The record that the node's notice names.")
  private long sequence;

  @Option(
      names = "--why",
      paramLabel = "TEXT",
      required = true,
      description = "Why it may be left out, for whoever asks later.")
  private String why;

  @Override
  public Integer call() throws Exception {
    Settings settings = options.nodeSettings();
    Path directory = Path.of(settings.get(Setting.DIR));
    return RootOwnedFiles.transferAfter(directory, err(), () -> skip(settings, directory));
  }

  private int skip(Settings settings, Path directory) {
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          directory + " is missing: give the settings of a node, on its host");
    }
    String name = "node-" + settings.get(Setting.NODE_ID);
    try (ChronicleJournal journal = open(settings, directory);
        EventLog log = EventLog.open(directory.resolve(name + "-events.jsonl"), name)) {
      RuntimeException failure =
          new LeftOutOperation(
                  journal,
                  directory,
                  settings.get(Setting.CLUSTER),
                  ServiceKind.of(settings)::newService,
                  settings.getInt(Setting.SESSION_WINDOW))
              .leaveOut(sequence);
      log.event("leftOut", "sequence", sequence, "threw", failure.toString(), "why", why);
      say(
          "record "
              + sequence
              + " is left out on "
              + name
              + "; the service threw "
              + failure
              + ". Do the same on the other nodes, then start all");
      return 0;
    } catch (SnapshotException | JournalException e) {
      throw new CommandException("nothing is left out: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandException(directory + " cannot be written to: " + e, e);
    }
  }

  private static ChronicleJournal open(Settings settings, Path directory) {
    return ChronicleJournal.open(
        new ChronicleJournal.Context()
            .directory(directory)
            .clusterName(settings.get(Setting.CLUSTER))
            .nodeId(settings.getInt(Setting.NODE_ID)));
  }
}
