package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.harness.Polling;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.SnapshotRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Asks a running node for a snapshot, and waits until it is there. */
@Command(
    name = "snapshot",
    description = "Asks a node that runs on this host for a snapshot, and waits for it.")
final class SnapshotCommand extends Subcommand {
  private static final long LOOK_MS = 50;

  @Mixin private SettingsOptions options;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long to wait, ${DEFAULT-VALUE} by default.",
      defaultValue = "60")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    SnapshotStore store = new SnapshotStore(Path.of(options.nodeSettings().get(Setting.DIR)));
    if (!Files.isDirectory(store.directory())) {
      throw new CommandException(
          store.directory() + " is missing: give the settings of a node that runs on this host");
    }
    SnapshotRequest request = SnapshotRequest.of(store);
    request.make();
    if (!Polling.until(request::isDone, seconds, LOOK_MS, () -> {})) {
      throw new CommandException(
          "no snapshot within "
              + seconds
              + " s: the node does not run, or is still at it; "
              + request.file()
              + " stays, delete it to take the request back");
    }
    Optional<String> failure = request.failure();
    if (failure.isPresent()) {
      throw new CommandException("the node could not take a snapshot: " + failure.get());
    }
    List<SnapshotStore.Entry> entries = store.list();
    if (entries.isEmpty()) {
      throw new CommandException("no snapshot was taken: the node's event log says why");
    }
    out().println(entries.get(0).path());
    return 0;
  }
}
