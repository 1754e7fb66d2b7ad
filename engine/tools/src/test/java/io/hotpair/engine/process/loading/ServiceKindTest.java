package io.hotpair.engine.process.loading;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceKindTest {
  @TempDir private Path directory;

  /** A service whose constructor throws. */
  static final class Stubborn extends Idle {
    Stubborn() {
      throw new IllegalStateException("not today");
    }
  }

  /** A service without a no-argument constructor. */
  static final class Demanding extends Idle {
    Demanding(int size) {
      super.onTimer(size, 0);
    }
  }

  @Test
  void shouldKnowHotpairsOwnServicesByName() {
    for (String name : new String[] {"orderbook", "risk", "clearing", "kv"}) {
      ServiceKind kind = ServiceKind.of(Settings.defaults().with(Setting.SERVICE, name));
      assertEquals(name, kind.name());
      assertTrue(kind.newService().name().startsWith("io.hotpair.engine."));
    }
    assertSame(ServiceKind.ORDERBOOK, ServiceKind.of(Settings.defaults()));
  }

  @Test
  @Tag("slow")
  void shouldFindAClassInAJarOrInADirectoryOfJars() throws IOException {
    Path jar = ServiceJar.tally(directory);
    for (String classPath : new String[] {jar.toString(), directory + "/*"}) {
      ServiceKind kind = ServiceKind.of(ServiceJar.TALLY, classPath);
      assertEquals(ServiceJar.TALLY, kind.newService().name());
    }
  }

  @Test
  void shouldFindAClassOnTheClassPath() {
    assertEquals(Idle.class, ServiceKind.of(Idle.class.getName(), "").newService().getClass());
  }

  /** A service with the public class and constructor that {@code META-INF/services} requires. */
  public static final class First extends Idle {}

  /** A second such service. */
  public static final class Second extends Idle {}

  /** Generates the operations 1, 2, 3 and so on. */
  public static final class Counting implements OperationGenerator {
    private byte count;

    @Override
    public int next(RandomGenerator random, MutableDirectBuffer operation) {
      operation.putByte(0, ++count);
      return 1;
    }
  }

  @Test
  void shouldTakeTheServiceThatAJarNames() throws IOException {
    String first = First.class.getName();
    String jar = ServiceJar.naming(directory, ReplicatedService.class, first).toString();
    Settings settings = Settings.defaults().with(Setting.SERVICE_JAR, jar);
    assertEquals(first, ServiceKind.of(settings).name());
    String second = Second.class.getName();
    jar = ServiceJar.naming(directory, ReplicatedService.class, first, second).toString();
    assertRefused(null, jar, first + " and " + second, "--service");
    assertEquals(second, ServiceKind.of(second, jar).name());
    assertRefused(null, ServiceJar.tally(directory).toString(), "declares no service", "--service");
    jar = ServiceJar.naming(directory, ReplicatedService.class, "no.Such").toString();
    assertRefused(null, jar, "no.Such");
  }

  @Test
  void shouldPlayWhatAGeneratorInTheJarMakes() throws IOException {
    String counting = Counting.class.getName();
    String jar = ServiceJar.naming(directory, OperationGenerator.class, counting).toString();
    ServiceKind kind = ServiceKind.of(Idle.class.getName(), jar);
    UnsafeBuffer operation = new UnsafeBuffer(new byte[1]);
    try (OperationSource source = kind.open(kind.recorded(null), 1, 3)) {
      for (int i = 1; i <= 3; i++) {
        assertEquals(1, source.next(operation, 0));
        assertEquals(i, operation.getByte(0));
      }
      assertEquals(OperationSource.END, source.next(operation, 0));
    }
    Path given = Path.of("given");
    assertEquals(Optional.of(given), kind.recorded(given));
    assertEquals(Optional.empty(), ServiceKind.of(Idle.class.getName(), "").recorded(null));
  }

  @Test
  void shouldWarmUpWithAJarsGeneratorOnlyOnRequest() throws IOException {
    Path jar = ServiceJar.naming(directory, OperationGenerator.class, Counting.class.getName());
    ServiceKind kind = ServiceKind.of(Idle.class.getName(), jar.toString());
    Settings auto = Settings.defaults().with(Setting.WARM_UP, "auto");

    assertNull(kind.warmUpGenerator(auto));
    assertNotNull(kind.warmUpGenerator(auto.with(Setting.WARM_UP, "full")));
    assertNotNull(ServiceKind.ORDERBOOK.warmUpGenerator(auto));
  }

  @Test
  void shouldReportWhatIsWrongWithAClass() throws IOException {
    String jar = ServiceJar.tally(directory).toString();
    assertRefused(
        "chess",
        "",
        "chess: this is not orderbook, risk, clearing or kv, and not the fully qualified name of a"
            + " class");
    assertRefused("tally.Tally", jar, "tally.Tally: this is not", "in " + jar);
    assertRefused(ServiceJar.TALLY, "none.jar", "none.jar: there is no such file");
    assertRefused(ServiceJar.TALLY, "none/*", "none/*: there is no such directory");
    assertRefused("orderbook", jar, jar + ": give the service class with hotpair.service");
    assertRefused(
        "java.lang.String", "", "does not implement io.hotpair.engine.service.ReplicatedService");
    assertRefused(Demanding.class.getName(), "", "has no constructor without parameters");
    CommandException error =
        assertThrows(
            CommandException.class,
            () -> ServiceKind.of(Stubborn.class.getName(), "").newService());
    assertTrue(error.getMessage().endsWith("IllegalStateException: not today"), error::getMessage);
  }

  @Test
  void shouldNameWhatAJarLacks() throws IOException {
    Path source = Files.createDirectories(directory.resolve("lame")).resolve("Lame.java");
    Files.writeString(
        source,
        "package lame; public class Lame extends Base {} abstract class Base implements"
            + " io.hotpair.engine.service.ReplicatedService { public int"
            + " onOperation(io.hotpair.engine.service.Operation o, org.agrona.MutableDirectBuffer"
            + " b) { return 0; } public void writeSnapshot(io.hotpair.engine.service.SnapshotOutput"
            + " o) {} public void readSnapshot(io.hotpair.engine.service.SnapshotInput i) {} }");
    Path classes = Files.createDirectories(directory.resolve("classes"));
    try (var jar =
        new java.net.URLClassLoader(
            new java.net.URL[] {ServiceJar.of(directory, source).toUri().toURL()})) {
      Path half = Files.createDirectories(classes.resolve("lame")).resolve("Lame.class");
      Files.copy(jar.getResourceAsStream("lame/Lame.class"), half);
    }
    assertRefused("lame.Lame", classes.toString(), "lame/Base", "must name all jars");
  }

  private static void assertRefused(String name, String classPath, String... parts) {
    assertFails(SettingsException.class, () -> ServiceKind.of(name, classPath), parts);
  }
}
