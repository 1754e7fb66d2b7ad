package io.hotpair.transport.driver;

import io.hotpair.transport.TransportException;
import java.util.List;
import java.util.stream.Stream;

/** Refuses versions of Aeron and Agrona that the transport cannot run with. */
public final class SupportedLibraries {
  /**
   * The transport extends the driver's internal classes, which change between minor versions.
   * Change this together with aeron.version in the POM, after reviewing the endpoint classes.
   */
  private static final String AERON_MINOR = "1.51";

  private static final Library CLIENT =
      new Library("io.aeron", "aeron-client", AERON_MINOR + ".0", "io.aeron.Aeron");
  private static final Library DRIVER =
      new Library("io.aeron", "aeron-driver", AERON_MINOR + ".0", "io.aeron.driver.MediaDriver");
  static final Library AGRONA =
      new Library("org.agrona", "agrona", "2.4.1", "org.agrona.SystemUtil");

  private SupportedLibraries() {}

  /** Throws a {@link TransportException} unless an Aeron client can run. */
  public static void require() {
    List<Library> others =
        Stream.of(CLIENT, DRIVER).filter(jar -> !isSupportedAeron(jar.version())).toList();
    if (!others.isEmpty()) {
      throw new TransportException(
          Library.refusal(others, "Aeron " + AERON_MINOR + ".x", null).getMessage()
              + " To keep your own Aeron, depend on hotpair-core-shaded instead of hotpair-core.");
    }
    requireAgrona(
        Library.has("org.agrona.concurrent.UnsafeBuffer", "putLongRelease", int.class, long.class));
  }

  /** Throws unless a media driver can run in this process. It needs more than a client does. */
  static void requireForDriver() {
    requireAgrona(Library.has(AGRONA.className(), "formatDuration", long.class));
  }

  static boolean isSupportedAeron(String version) {
    return version != null && version.startsWith(AERON_MINOR + ".");
  }

  private static void requireAgrona(boolean isSuitable) {
    if (!isSuitable) {
      throw Library.refusal(List.of(AGRONA), "Agrona 2.4 or later", null);
    }
  }
}
