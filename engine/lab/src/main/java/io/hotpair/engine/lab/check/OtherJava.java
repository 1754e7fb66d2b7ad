package io.hotpair.engine.lab.check;

import io.hotpair.engine.lab.harness.JavaCommand;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Finds an installed JDK whose feature release differs from that of the running JDK. */
final class OtherJava {
  /** An older JDK cannot load Hotpair's classes. */
  private static final int OLDEST = 25;

  private OtherJava() {}

  /**
   * Returns the newest installed JDK whose feature release differs from the running JDK's. Searches
   * only the parent directory of the running JDK.
   */
  static Optional<Path> find() {
    try (Stream<Path> homes = Files.list(JavaCommand.JAVA_HOME.toRealPath().getParent())) {
      return homes
          .filter(home -> releaseOf(home) >= OLDEST)
          .filter(home -> releaseOf(home) != Runtime.version().feature())
          .max(Comparator.comparingInt(OtherJava::releaseOf));
    } catch (IOException e) {
      return Optional.empty(); // Treat an unreadable directory as empty.
    }
  }

  /**
   * Returns the feature version in a JDK's {@code release} file, or 0 if the directory is not a
   * usable JDK.
   */
  private static int releaseOf(Path home) {
    Path file = home.resolve("release");
    if (!Files.isReadable(file) || !Files.isExecutable(home.resolve("bin/java"))) {
      return 0;
    }
    Properties release = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      release.load(reader);
      String version = release.getProperty("JAVA_VERSION", "0").replace("\"", "");
      return Runtime.Version.parse(version).feature();
    } catch (IOException | IllegalArgumentException e) {
      return 0;
    }
  }
}
