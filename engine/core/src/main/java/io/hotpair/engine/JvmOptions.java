package io.hotpair.engine;

import io.hotpair.engine.internal.host.NativeAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import net.openhft.chronicle.core.OS;
import org.agrona.DirectBuffer;

/**
 * The options that a JVM with Hotpair in it is started with, out of this artifact: {@code java -jar
 * hotpair-core.jar >java-options} writes them into a file, {@code java @java-options ...} takes
 * them from there.
 */
public final class JvmOptions {
  private static final String RESOURCE = "java-options";

  private JvmOptions() {}

  /**
   * Prints them.
   *
   * @param arguments none.
   * @throws IOException if standard output is closed.
   */
  public static void main(String[] arguments) throws IOException {
    System.out.print(text());
    System.out.flush();
  }

  private static String text() throws IOException {
    try (InputStream options = JvmOptions.class.getResourceAsStream(RESOURCE)) {
      return new String(options.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * The same for a program that starts another JVM.
   *
   * @return one option each.
   */
  public static List<String> list() {
    try {
      return text().lines().filter(line -> !line.startsWith("#")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Refuses a JVM in which neither a client nor a watchdog nor a node would run: Agrona's buffers
   * need the JDK's own memory access.
   *
   * @throws IllegalStateException that says how to start it.
   */
  public static void requireBuffers() {
    require(
        Object.class.getModule().isExported("jdk.internal.misc", DirectBuffer.class.getModule()));
  }

  /**
   * Refuses a JVM in which no journal could be opened, either.
   *
   * @throws IllegalStateException that says how to start it.
   */
  public static void requireAll() {
    requireBuffers();
    require(Object.class.getModule().isOpen("java.lang.reflect", OS.class.getModule()));
    NativeAccess.require();
  }

  private static void require(boolean isGiven) {
    if (!isGiven) {
      throw new IllegalStateException(
          "this JVM was started without the options that Hotpair needs. Write them to a file with:"
              + " java -cp '"
              + location()
              + "' "
              + JvmOptions.class.getName()
              + " >java-options. Then start the JVM with: java @java-options ...");
    }
  }

  private static String location() {
    try {
      return Path.of(JvmOptions.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toString();
    } catch (URISyntaxException | RuntimeException e) {
      return "hotpair-core.jar"; // a class loader of the application's own
    }
  }
}
