package io.hotpair.transport.driver;

import io.hotpair.transport.TransportException;

/**
 * Refuses to run with an unsupported version of Aeron. The transport extends the driver's internal
 * classes, which change between minor versions. An application's dependency management can override
 * the version that Hotpair declares.
 */
final class SupportedAeron {
  /** Change this together with aeron.version in the POM, after reviewing the endpoint classes. */
  private static final String MINOR_VERSION = "1.51";

  private SupportedAeron() {}

  /** Throws a {@link TransportException} unless both Aeron jars have the supported version. */
  static void require() {
    require("aeron-client", versionOf("io.aeron.AeronVersion"));
    require("aeron-driver", versionOf("io.aeron.driver.MediaDriverVersion"));
  }

  static void require(String artifact, String version) {
    if (!version.startsWith(MINOR_VERSION + ".")) {
      throw new TransportException(
          "The class path has "
              + artifact
              + " "
              + version
              + ", but this Hotpair supports only Aeron "
              + MINOR_VERSION
              + ".x, so it does not start. Pin io.aeron:aeron-client and io.aeron:aeron-driver to "
              + MINOR_VERSION
              + ".0 in your build.");
    }
  }

  /** Uses reflection, because the compiler would inline the constant of the build's Aeron. */
  private static String versionOf(String className) {
    try {
      return String.valueOf(Class.forName(className).getField("VERSION").get(null));
    } catch (ReflectiveOperationException | LinkageError e) {
      return "of an unknown version (" + e + ")";
    }
  }
}
