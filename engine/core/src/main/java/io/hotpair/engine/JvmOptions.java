package io.hotpair.engine;

import io.hotpair.engine.internal.host.NativeAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import net.openhft.chronicle.core.OS;
import org.agrona.DirectBuffer;

/**
 * Provides the JVM options that Hotpair needs. Write them to a file with {@code java -jar
 * hotpair-core.jar >java-options}. Then start your application with {@code java @java-options ...}.
 */
public final class JvmOptions {
  private static final String RESOURCE = "java-options";

  private JvmOptions() {}

  /**
   * Prints the options to standard output, in the format of a Java argument file.
   *
   * @param arguments ignored.
   * @throws IOException if standard output is closed.
   */
  public static void main(String[] arguments) throws IOException {
    System.out.print(text());
    System.out.flush();
  }

  private static String text() throws IOException {
    try (InputStream options = JvmOptions.class.getResourceAsStream(RESOURCE)) {
      if (options == null) {
        throw new IllegalStateException(
            "Hotpair was repackaged without its list of required JVM options. Print them with:"
                + " java -jar hotpair-core.jar");
      }
      return new String(options.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the options, one per element, for a program that starts another JVM. */
  public static List<String> list() {
    try {
      return text().lines().filter(line -> !line.startsWith("#")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Checks that this JVM gives Agrona's buffers access to the JDK's internal memory API. Clients,
   * watchdogs and nodes all need this access.
   *
   * @throws IllegalStateException if an option is missing. The message explains how to start the
   *     JVM.
   */
  public static void requireBuffers() {
    require(
        Object.class.getModule().isExported("jdk.internal.misc", DirectBuffer.class.getModule()));
  }

  /**
   * Checks that this JVM has all the options that a node needs. These are the options for {@link
   * #requireBuffers} and the options for opening a journal.
   *
   * @throws IllegalStateException if an option is missing. The message explains how to start the
   *     JVM.
   */
  public static void requireAll() {
    requireBuffers();
    require(Object.class.getModule().isOpen("java.lang.reflect", OS.class.getModule()));
    NativeAccess.require();
  }

  private static void require(boolean isGiven) {
    if (!isGiven) {
      throw new IllegalStateException(
          "this JVM was started without the options that Hotpair needs. "
              + remedy(JvmOptions.class.getProtectionDomain().getCodeSource()));
    }
  }

  /** Explains how to add the options, given where this class was loaded from. */
  static String remedy(CodeSource source) {
    return classPathOf(source)
        .map(
            path ->
                "Write them to a file with: java -cp '"
                    + path.toString().replace("'", "'\\''")
                    + "' "
                    + JvmOptions.class.getName()
                    + " >java-options. Then start the JVM with: java @java-options ...")
        .orElseGet(
            () ->
                "Add them to the java command, before -jar, or to JDK_JAVA_OPTIONS: "
                    + String.join(" ", list()));
  }

  /** Returns nothing if no class path can name the source, such as a jar within a fat jar. */
  private static Optional<Path> classPathOf(CodeSource source) {
    URL location = source == null ? null : source.getLocation();
    if (location == null || !location.getProtocol().equals("file")) {
      return Optional.empty();
    }
    try {
      return Optional.of(Path.of(location.toURI())).filter(Files::exists);
    } catch (URISyntaxException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
