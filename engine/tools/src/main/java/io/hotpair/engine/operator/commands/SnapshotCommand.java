package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import io.hotpair.engine.process.SnapshotRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Requests a snapshot from a running node, and waits until the snapshot is written. */
@Command(name = "snapshot", description = "Takes a snapshot on this host's node, and waits for it.")
public final class SnapshotCommand extends Subcommand {
  private static final long LOOK_MS = 50;

  @Mixin private SettingsOptions options;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "Seconds to wait (default: ${DEFAULT-VALUE}).",
      defaultValue = "60")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    SnapshotStore store = new SnapshotStore(Path.of(options.nodeSettings().get(Setting.DIR)));
    if (!Files.isDirectory(store.directory())) {
      throw new CommandException(
          store.directory()
              + " does not exist. Give the settings of a node that runs on this host");
    }
    SnapshotRequest request = SnapshotRequest.of(store);
    request.make();
    if (!Polling.until(request::isDone, seconds, LOOK_MS, () -> {})) {
      throw new CommandException(
          "no snapshot within "
              + seconds
              + " s: the node is not running, or is still taking it. The request stays pending. To"
              + " cancel it, delete "
              + request.file());
    }
    Optional<String> failure = request.failure();
    if (failure.isPresent()) {
      throw new CommandException("the node could not take a snapshot: " + failure.get());
    }
    List<SnapshotStore.Entry> entries = store.list();
    if (entries.isEmpty()) {
      throw new CommandException("no snapshot was taken. See the node's event log for the cause");
    }
    out().println(entries.get(0).path());
    return 0;
  }
}
