package io.hotpair.testing;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Creates a class data archive for the processes that tests start, as {@code hotpair cache} does
 * for users. Starting JVMs is most of the cost of these tests.
 */
public final class ClassArchiveForChildren implements BeforeAllCallback {
  private static final String COMMAND = "io.hotpair.engine.cli.Hotpair";

  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    String archive = System.getenv("HOTPAIR_CLASS_ARCHIVE");
    if (archive == null || getClass().getResource(resourceOf(COMMAND)) == null) {
      return;
    }
    // Only the jars at the start of a class path can be archived. Child processes inherit this one.
    List<String> entries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .sorted(Comparator.comparing(entry -> !entry.endsWith(".jar")))
            .toList();
    String classPath = String.join(File.pathSeparator, entries);
    System.setProperty("java.class.path", classPath);
    // The lock excludes the other test JVM, and ends when the channel is closed.
    try (FileChannel lock = FileChannel.open(Path.of(archive + ".lock"), CREATE, WRITE)) {
      lock.lock();
      long createdMs = new File(archive).lastModified();
      if (entries.stream()
          .map(File::new)
          .anyMatch(jar -> jar.isFile() && jar.lastModified() > createdMs)) {
        Program.bareJava(COMMAND, "cache").expect(0);
      }
    }
  }

  private static String resourceOf(String className) {
    return "/" + className.replace('.', '/') + ".class";
  }
}
