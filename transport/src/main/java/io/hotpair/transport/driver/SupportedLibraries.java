package io.hotpair.transport.driver;

import io.hotpair.transport.TransportException;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

/** Refuses versions of Aeron and Agrona that the transport cannot run with. */
public final class SupportedLibraries {
  /**
   * The transport extends the driver's internal classes, which change between minor versions.
   * Change this together with aeron.version in the POM, after reviewing the endpoint classes,
   * {@link DriverTurns} and {@link CommandQueues}.
   */
  private static final String AERON_MINOR = "1.54";

  static final Library CLIENT =
      new Library("io.aeron", "aeron-client", AERON_MINOR + ".4", "io.aeron.Aeron");
  private static final Library DRIVER =
      new Library("io.aeron", "aeron-driver", CLIENT.builtWith(), "io.aeron.driver.MediaDriver");
  static final Library AGRONA =
      new Library("org.agrona", "agrona", "2.7.2", "org.agrona.SystemUtil");

  private SupportedLibraries() {}

  /** Throws a {@link TransportException} unless an Aeron client and a media driver can run. */
  public static void require() {
    List<Library> others =
        Stream.of(CLIENT, DRIVER).filter(jar -> !isSupportedAeron(jar.version())).toList();
    if (!others.isEmpty()) {
      throw new TransportException(
          Library.refusal(others, "Aeron " + AERON_MINOR + ".x", null).getMessage()
              + " To keep your own Aeron, depend on hotpair-core-shaded instead of hotpair-core.");
    }
    if (!hasSuitableAgrona()) {
      throw Library.refusal(List.of(AGRONA), "Agrona 2.7 or later", null);
    }
  }

  /** Looks at a class that all versions have, because an old jar may precede a new one. */
  private static boolean hasSuitableAgrona() {
    try {
      return AgentRunner.class.getConstructor(
              IdleStrategy.class, ErrorHandler.class, AtomicCounter.class, Agent.class, int.class)
          != null;
    } catch (NoSuchMethodException | LinkageError e) {
      return false;
    }
  }

  static boolean isSupportedAeron(String version) {
    return version != null && version.startsWith(AERON_MINOR + ".");
  }
}
