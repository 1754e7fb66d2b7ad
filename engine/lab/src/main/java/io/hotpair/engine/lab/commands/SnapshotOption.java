package io.hotpair.engine.lab.commands;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that makes a test start from a cluster's state. */
final class SnapshotOption {
  @Option(
      names = "--from-snapshot",
      paramLabel = "PATH",
      description =
          "Start from this snapshot file, or from the newest one in this node's hotpair.dir, instead of an empty state.")
  private @Nullable Path path;

  /** Returns a copy of the snapshot, because a running node may delete the original. */
  Optional<SnapshotFile> copyFor(ServiceKind service) {
    if (path == null) {
      return Optional.empty();
    }
    Path original = Files.isDirectory(path) ? newestIn(path) : path;
    if (!Files.isRegularFile(original)) {
      throw new CommandException(
          "--from-snapshot " + path + ": no such file. Name a snapshot, or a node's hotpair.dir");
    }
    try {
      ServiceInstances.use(service.newService(), instance -> restore(original, instance));
      Path copy = Files.createTempFile("hotpair-", ".snapshot");
      copy.toFile().deleteOnExit();
      try (OutputStream out = Files.newOutputStream(copy)) { // keeps the copy private
        Files.copy(original, out);
      }
      return Optional.of(SnapshotFile.verify(copy, Pacer.none()));
    } catch (IOException | UncheckedIOException | IllegalStateException e) {
      throw new CommandException("--from-snapshot " + path + ": " + e.getMessage(), e);
    }
  }

  private static Path newestIn(Path directory) {
    boolean isOfSnapshots = directory.endsWith(SnapshotStore.DIRECTORY_NAME);
    return new SnapshotStore(isOfSnapshots ? directory.resolve("..") : directory)
        .list().stream()
            .findFirst()
            .orElseThrow(() ->
                new CommandException(
                    "--from-snapshot "
                        + directory
                        + " has no snapshot. Run 'hotpair snapshot' on the node, or name a snapshot file"))
            .path();
  }

  /** Reports a snapshot that does not fit the service before any run starts. */
  private static SnapshotFile restore(Path file, ReplicatedService service) {
    SnapshotFile snapshot = SnapshotFile.verify(file, Pacer.none());
    snapshot.requireOf(snapshot.header().cluster(), service.name());
    snapshot.restore(new ReplicatedState(service, AnswerOutput.NONE, 1));
    return snapshot;
  }
}
