package io.hotpair.engine;

import static io.hotpair.testing.Program.JAVA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmOptionsTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** An application that tries to launch a replica. */
  static final class Application {
    private Application() {}

    public static void main(String[] arguments) {
      try {
        new ReplicaContext();
        System.out.println("starts");
      } catch (IllegalStateException e) {
        System.out.println(e.getMessage());
      }
    }
  }

  @TempDir private Path directory;

  private String run(Object... command) {
    return Program.of(command).in(directory).expect(0);
  }

  /** Follows the instructions in the error message literally. */
  @Test
  void shouldExplainHowToAddMissingJvmOptions() {
    String refusal = run(JAVA, "-cp", CLASS_PATH, Application.class.getName());
    Matcher way =
        Pattern.compile("java (-cp .* >java-options)\\. .*: java (@\\S+)").matcher(refusal);
    assertTrue(way.find(), refusal);
    run("sh", "-c", "'" + JAVA + "' " + way.group(1));
    assertEquals(
        List.of("starts"),
        run(JAVA, way.group(2), "-cp", CLASS_PATH, Application.class.getName()).lines().toList());
  }

  @Test
  void shouldListTheOptionsInAFatJar() throws IOException {
    URI nested = URI.create("jar:" + directory.resolve("fat.jar").toUri() + "!/");
    try (FileSystem jar = FileSystems.newFileSystem(nested, Map.of("create", "true"))) {
      assertEquals(jar.getPath("/"), Path.of(nested), "as under Spring Boot");
      String remedy = JvmOptions.remedy(new CodeSource(nested.toURL(), (CodeSigner[]) null), false);
      Files.writeString(directory.resolve("pasted"), remedy.substring(remedy.indexOf(": ") + 2));
    }
    assertEquals("starts\n", run(JAVA, "@pasted", "-cp", CLASS_PATH, Application.class.getName()));
  }

  /** The JVM warns about this program by default. */
  static final class UnsafeProgram {
    private UnsafeProgram() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
      Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
      unsafe.setAccessible(true);
      unsafe.getType().getMethod("allocateMemory", long.class).invoke(unsafe.get(null), 8L);
    }
  }

  @Test
  void shouldAllowUnsafeMemoryAccessWithoutAWarning() throws IOException {
    Files.write(directory.resolve("options"), JvmOptions.list());
    assertEquals("", run(JAVA, "@options", "-cp", CLASS_PATH, UnsafeProgram.class.getName()));
  }
}
