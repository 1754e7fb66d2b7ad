package io.hotpair.transport.driver;

import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.DefaultDenyTerminationValidator;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.WildcardPortManager;
import io.aeron.exceptions.AeronEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.affinity.ThreadAffinity;

/**
 * Shields an embedded driver from the {@code aeron.*} system properties that collide with it. The
 * properties stay set, because they are meant for the application's own driver. Those that only
 * tune a driver still apply. Review this class when Aeron's {@link Configuration} changes.
 */
final class ApplicationProperties {
  private static final List<String> COLLIDING =
      List.of(
          // Both drivers would bind these ports. Without an interface, no resolver runs.
          Configuration.RESOLVER_INTERFACE_PROP_NAME,
          Configuration.SENDER_WILDCARD_PORT_RANGE_PROP_NAME,
          // All clients send on one stream, so a node would ignore those beyond the limit.
          Configuration.STREAM_SESSION_LIMIT_PROP_NAME,
          // Both drivers' threads would compete for these cores.
          Configuration.CONDUCTOR_CPU_AFFINITY_PROP_NAME,
          Configuration.SENDER_CPU_AFFINITY_PROP_NAME,
          Configuration.RECEIVER_CPU_AFFINITY_PROP_NAME,
          Configuration.NATIVE_RESOURCE_AGENT_CPU_AFFINITY_PROP_NAME,
          // A request that may end the application's driver could end a node's too.
          Configuration.TERMINATION_VALIDATOR_PROP_NAME);

  private ApplicationProperties() {}

  /** Restores Aeron's defaults for the colliding properties, and returns the context. */
  static MediaDriver.Context shield(MediaDriver.Context driver) {
    int[] range = WildcardPortManager.parsePortRange(driver.receiverWildcardPortRange());
    return driver
        .resolverInterface(null)
        .senderWildcardPortRange(null)
        .receiverPortManager(new SharedPortRange(range[0], range[1]))
        .streamSessionLimit(Configuration.STREAM_SESSION_LIMIT_DEFAULT)
        .conductorCpuAffinity(ThreadAffinity.NO_AFFINITY)
        .senderCpuAffinity(ThreadAffinity.NO_AFFINITY)
        .receiverCpuAffinity(ThreadAffinity.NO_AFFINITY)
        .nativeResourceAgentCpuAffinity(ThreadAffinity.NO_AFFINITY)
        .terminationValidator(new DefaultDenyTerminationValidator());
  }

  /** Returns the parent of aeron.dir, or of Aeron's default if nothing can be created there. */
  static Path baseDirectory() {
    return parentOf(
        isDirectoryIgnored()
            ? CommonContext.AERON_DIR_PROP_DEFAULT
            : CommonContext.getAeronDirectoryName());
  }

  /** A volume at /aeron is an example: only the volume itself is writable. */
  private static boolean isDirectoryIgnored() {
    String given = System.getProperty(CommonContext.AERON_DIR_PROP_NAME);
    if (given == null) {
      return false;
    }
    Path existing = parentOf(given);
    while (existing != null && !Files.exists(existing)) {
      existing = existing.getParent();
    }
    return existing == null || !Files.isDirectory(existing) || !Files.isWritable(existing);
  }

  private static Path parentOf(String directory) {
    return Path.of(directory).toAbsolutePath().getParent();
  }

  /** Reports one warning that names all ignored properties, if there are any. */
  static void warn(ErrorHandler handler, boolean hasOwnDirectory) {
    List<String> ignored = new ArrayList<>(COLLIDING);
    ignored.removeIf(name -> System.getProperty(name) == null);
    if (!hasOwnDirectory && isDirectoryIgnored()) {
      ignored.add(CommonContext.AERON_DIR_PROP_NAME);
    }
    if (!ignored.isEmpty()) {
      handler.onError(
          new AeronEvent(
              "Hotpair's private media driver ignores the system properties "
                  + String.join(", ", ignored)
                  + ". They still apply to the application's own driver. No action is needed."));
    }
  }
}
