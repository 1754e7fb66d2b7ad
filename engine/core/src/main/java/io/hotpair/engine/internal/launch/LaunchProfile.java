package io.hotpair.engine.internal.launch;

import io.hotpair.engine.internal.adapter.RegistrationTimings;
import io.hotpair.engine.internal.host.StorageIdentityReader;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.agrona.ErrorHandler;

/**
 * The values that no setting changes, but that differ between production, tests and the warm-up.
 *
 * @param systemRoot where the host's machine id and boot id are read.
 * @param journalBlockBytes the size by which a journal file grows.
 * @param isScratch whether the node belongs to a warm-up, whose journal no commit fsyncs.
 * @param driver launches the media driver of a replica that shares none.
 */
public record LaunchProfile(
    ProtocolSettings protocol,
    RegistrationTimings registration,
    Path systemRoot,
    int journalBlockBytes,
    boolean isScratch,
    BiFunction<ReplicaSettings, ErrorHandler, MediaDriverLauncher> driver) {
  public static final LaunchProfile PRODUCTION =
      new LaunchProfile(
          ProtocolSettings.DEFAULT,
          RegistrationTimings.DEFAULT,
          StorageIdentityReader.SYSTEM,
          ChronicleJournal.Context.DEFAULT_BLOCK_BYTES,
          false,
          (node, errors) -> node.host.driver().forNode(node.nodeId, errors));

  /** A node of the warm-up starts at once, and has small files and buffers. */
  public static final LaunchProfile SCRATCH =
      new LaunchProfile(
          ProtocolSettings.DEFAULT.withoutSettling(),
          RegistrationTimings.DEFAULT.withoutDiscovery(),
          StorageIdentityReader.SYSTEM,
          4 << 20,
          true,
          (node, errors) -> node.host.driver().forScratchNode(errors));

  /** Returns a copy that waits neither for JIT compilation nor for a second cluster of its name. */
  public LaunchProfile withoutDelays() {
    return new LaunchProfile(
        protocol.withoutSettling(),
        registration.withoutDiscovery(),
        systemRoot,
        journalBlockBytes,
        isScratch,
        driver);
  }
}
