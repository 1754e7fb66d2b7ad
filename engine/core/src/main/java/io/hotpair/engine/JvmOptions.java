package io.hotpair.engine;

import io.hotpair.engine.internal.host.NativeAccess;
import io.hotpair.engine.internal.host.NodeLibraries;
import io.hotpair.transport.driver.SupportedLibraries;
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
 * For an application on the module path, add {@code --module-path} to the first command.
 */
public final class JvmOptions {
  private static final String RESOURCE = "java-options";
  private static final String MODULE_PATH = "--module-path";

  /** The modules that use the JDK's internals. */
  private static final String OPENED_TO =
      "io.hotpair.core,io.hotpair.transport,org.agrona,chronicle.core,chronicle.bytes,"
          + "chronicle.wire,chronicle.queue,affinity,posix";

  /** The modules that load native code. */
  private static final String NATIVE = "com.sun.jna,org.jnrproject.jffi";

  private JvmOptions() {}

  /**
   * Prints the options to standard output, in the format of a Java argument file.
   *
   * @param arguments {@code --module-path} selects the options for the module path. Other arguments
   *     are ignored.
   * @throws IOException if standard output is closed.
   */
  public static void main(String[] arguments) throws IOException {
    System.out.print(List.of(arguments).contains(MODULE_PATH) ? textForModules() : text());
    System.out.flush();
  }

  /** These options are separate because a JVM warns about each module that it does not know. */
  private static String textForModules() {
    return text()
            .replaceAll("(?m)^--add-.*=ALL-UNNAMED$", "$0," + OPENED_TO)
            .replaceAll("(?m)^--enable-native-access=.*$", "$0," + NATIVE)
        + "# Automatic modules cannot declare which other modules they need.\n"
        + "--add-modules=ALL-DEFAULT,ALL-MODULE-PATH\n";
  }

  private static String text() {
    try (InputStream options = JvmOptions.class.getResourceAsStream(RESOURCE)) {
      if (options == null) {
        throw new IllegalStateException(
            "Hotpair was repackaged without its list of required JVM options. Print them with:"
                + " java -jar hotpair-core.jar");
      }
      return new String(options.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the options, one per element, for a program that starts another JVM. */
  public static List<String> list() {
    return optionsIn(text());
  }

  private static List<String> optionsIn(String text) {
    return text.lines().filter(line -> !line.startsWith("#")).toList();
  }

  /**
   * Checks that this JVM gives Agrona's buffers access to the JDK's internal memory API. Clients,
   * watchdogs and nodes all need this access.
   *
   * @throws IllegalStateException if an option is missing. The message explains how to start the
   *     JVM.
   * @throws io.hotpair.transport.TransportException if Aeron or Agrona has an unsuitable version.
   */
  public static void requireBuffers() {
    SupportedLibraries.require();
    Module agrona = DirectBuffer.class.getModule();
    require(Object.class.getModule().isExported("jdk.internal.misc", agrona), agrona);
  }

  /**
   * Checks that this JVM has all the options that a node needs. These are the options for {@link
   * #requireBuffers} and the options for opening a journal.
   *
   * @throws IllegalStateException if an option is missing. The message explains how to start the
   *     JVM.
   * @throws io.hotpair.transport.TransportException if a library has an unsuitable version.
   */
  public static void requireAll() {
    requireBuffers();
    NodeLibraries.requireChronicle();
    Module chronicle = OS.class.getModule();
    require(Object.class.getModule().isOpen("java.lang.reflect", chronicle), chronicle);
    NativeAccess.require();
    NodeLibraries.require();
  }

  private static void require(boolean isGiven, Module user) {
    if (!isGiven) {
      throw new IllegalStateException(
          "this JVM was started without the options that Hotpair needs. "
              + remedy(JvmOptions.class.getProtectionDomain().getCodeSource(), user.isNamed()));
    }
  }

  /** Explains how to add the options, given where this class was loaded from. */
  static String remedy(CodeSource source, boolean isModulePath) {
    return classPathOf(source)
        .map(path ->
            "Write them to a file with: java -cp '"
                + path.toString().replace("'", "'\\''")
                + "' "
                + JvmOptions.class.getName()
                + (isModulePath ? " " + MODULE_PATH : "")
                + " >java-options. Then start the JVM with: java @java-options ...")
        .orElseGet(() ->
            "Add them to the java command, before -jar, or to JDK_JAVA_OPTIONS: "
                + String.join(" ", optionsIn(isModulePath ? textForModules() : text())));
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
