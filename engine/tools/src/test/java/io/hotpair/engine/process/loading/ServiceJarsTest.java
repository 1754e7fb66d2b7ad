package io.hotpair.engine.process.loading;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which build of a service is loaded, and the errors when no build can be loaded. */
class ServiceJarsTest {
  private static final String INSTALLED = Idle.class.getName();

  @TempDir private Path directory;

  /** A service whose static initializer throws. */
  static final class Unconfigured extends Idle {
    static final int SIZE = Integer.parseInt("many");
  }

  private static String fileOf(Class<?> type) {
    return type.getName().replace('.', '/') + ".class";
  }

  private static byte[] bytesOf(Class<?> type) throws IOException {
    try (InputStream in = type.getClassLoader().getResourceAsStream(fileOf(type))) {
      return in.readAllBytes();
    }
  }

  private String jar(Map<String, byte[]> entries) throws IOException {
    Path jar = Files.createTempFile(directory, "build", ".jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue());
      }
    }
    return jar.toString();
  }

  private static void assertRefused(String name, String jar, String part) {
    assertFails(SettingsException.class, () -> ServiceKind.inJars(name, jar), part);
  }

  @Test
  void shouldPreferTheJarToAnInstalledBuildButShareTheApi() throws Exception {
    String jar =
        jar(
            Map.of(
                fileOf(Idle.class), bytesOf(Idle.class),
                fileOf(KeyValueService.class), bytesOf(KeyValueService.class),
                fileOf(ReplicatedService.class), bytesOf(ReplicatedService.class),
                fileOf(MutableDirectBuffer.class), bytesOf(MutableDirectBuffer.class)));
    ServiceKind kind = ServiceKind.inJars(INSTALLED, jar);
    assertEquals(INSTALLED + " from " + jar, kind.build());
    ClassLoader loader = kind.newService().getClass().getClassLoader();
    assertNotSame(KeyValueService.class, loader.loadClass(KeyValueService.class.getName()));
    assertSame(MutableDirectBuffer.class, loader.loadClass(MutableDirectBuffer.class.getName()));
    assertTrue(loader.getResource(fileOf(Idle.class)).toString().contains(jar));
  }

  @Test
  void shouldRefuseInEveryCommandAJarThatLacksTheInstalledClass() throws IOException {
    String jar = jar(Map.of("other.txt", new byte[0]));
    for (List<String> command :
        List.of(
            List.of("shadow", "--from=" + directory),
            List.of("check"),
            List.of("drill"),
            List.of("journal", "replay", directory.toString()))) {
      String line = String.join("\n", command) + "\n--service=" + INSTALLED + "\n--jar=" + jar;
      CommandRun run = CommandRun.of(line.lines().toArray(String[]::new));
      assertEquals(2, run.exitCode(), run.toString());
      assertTrue(run.err().contains(jar + " does not contain " + INSTALLED), run.toString());
    }
  }

  @Test
  void shouldAcceptAJarThatOnlySuppliesAGenerator() throws IOException {
    String jar = ServiceJar.naming(directory, OperationGenerator.class, "some.Orders").toString();
    assertEquals(INSTALLED, ServiceKind.inJarsOrGenerated(INSTALLED, jar).name());
  }

  @Test
  void shouldRecognizeASpringBootFatJar() throws IOException {
    String remedy = "then use --jar 'app/BOOT-INF/classes:app/BOOT-INF/lib/*'";
    String nested = "BOOT-INF/classes/shop/Engine.class";
    String jar = jar(Map.of(nested, new byte[0]));
    assertRefused("shop.Engine", jar, "this is a Spring Boot fat jar");
    assertRefused(null, jar, remedy);
    assertRefused(INSTALLED, jar, remedy);
    String providers = "META-INF/services/" + ReplicatedService.class.getName();
    byte[] provider = "shop.Engine".getBytes(StandardCharsets.UTF_8);
    assertRefused(null, jar(Map.of(nested, new byte[0], providers, provider)), remedy);
    Files.createDirectory(directory.resolve("BOOT-INF"));
    assertRefused("shop.Engine", directory.toString(), "unpacked Spring Boot fat jar");
  }

  @Test
  void shouldNameTheCauseOfAClassThatCannotBeLoaded() throws IOException {
    Path truncated = Files.writeString(directory.resolve("truncated.jar"), "PK");
    assertRefused("shop.Engine", truncated.toString(), "cannot be opened as a jar");
    byte[] future = bytesOf(Idle.class);
    future[6] = 1; // high byte of the class file version
    assertRefused(INSTALLED, jar(Map.of(fileOf(Idle.class), future)), "use a newer Java");
    assertRefused(
        "Idle", jar(Map.of("Idle.class", bytesOf(Idle.class))), "its fully qualified name");
    assertRefused(
        Unconfigured.class.getName(),
        "",
        "a static initializer threw java.lang.NumberFormatException");
  }
}
