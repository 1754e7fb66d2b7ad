package io.hotpair.dist;

import static io.hotpair.testing.Program.JAVA;
import static io.hotpair.testing.TestFiles.HOME;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.embedding.AeronApplication;
import com.example.embedding.Application;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs an application with other versions of Hotpair's libraries, or with other packaging. */
class EmbeddingIT {
  private static final Path TARGET = HOME.resolve("engine/dist/target");
  private static final Path LIB = TARGET.resolve("lib");
  private static final String OPTIONS = "@" + HOME.resolve(".mvn/java-options");
  private static final String MAIN = Application.class.getName();

  /** The whole output of a failover, so no warning of the JVM goes unnoticed. */
  private static final String COUNTED = "counted 200\n";

  /** The libraries that embed.md lets a pure client exclude. */
  private static final String OF_CHRONICLE =
      "(chronicle|affinity|posix|compiler|commons-cli|asm|jffi|jnr|jna-platform)-.*";

  /** The dependencies of hotpair-core-shaded, and a binding for SLF4J. */
  private static final String OF_SHADED = OF_CHRONICLE + "|(disruptor|HdrHistogram|jna|slf4j)-.*";

  @TempDir private Path directory;
  private final int portBase = FreePorts.findBase();

  private Program java(Object... words) {
    return Program.of(
            JAVA,
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dhotpair.port.base=" + portBase,
            "-Dhotpair.idle=wait",
            "-Dhotpair.warm.up=off",
            "-Dhotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US,
            words)
        .in(directory);
  }

  /** Puts other versions, such as agrona-2.4.1, before Hotpair's libraries on the class path. */
  private Program with(String others, String role) throws IOException {
    StringBuilder first = new StringBuilder();
    for (String name : others.split(" ", -1)) {
      // A copy, because Chronicle's manifests would add the other old jars beside them.
      Path jar = TARGET.resolve("other-versions/" + name + ".jar");
      Path copy = directory.resolve(jar.getFileName());
      first.append(Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING)).append(':');
    }
    String classPath = first.toString() + TARGET.resolve("test-classes") + ":" + LIB + "/*";
    return java(OPTIONS, "-cp", classPath, MAIN, role);
  }

  @Test
  void shouldFailOverWithOlderVersionsThatWork() throws IOException {
    String chronicle = "chronicle-queue-5.25ea16 chronicle-wire-2.25ea15 chronicle-threads-2.25ea6";
    assertEquals(COUNTED, with("agrona-2.7.0 disruptor-3.4.4 " + chronicle, "pair").expect(0));
  }

  @ParameterizedTest
  @CsvSource({
    "node, disruptor, 2.10.4, Disruptor 3.4 or later, com.lmax:disruptor:4",
    "node, chronicle-wire, 2.24ea14, NoClassDefFoundError, net.openhft:chronicle-wire:20",
    "node, chronicle-threads, 2.25ea6, ClassCastException, net.openhft:chronicle-threads:20",
    "node, agrona, 1.23.1, Agrona 2.7 or later, org.agrona:agrona:2",
    "watchdog, agrona, 2.4.1, Agrona 2.7 or later, org.agrona:agrona:2",
    "client, agrona, 2.4.1, Agrona 2.7 or later, org.agrona:agrona:2",
    "client, aeron-driver, 1.51.0, Aeron 1.54.x, io.aeron:aeron-driver:1.54"
  })
  void shouldRefuseAnUnsuitableVersionInOneLine(
      String role, String artifact, String version, String need, String pin) throws IOException {
    String jar = artifact + "-" + version;
    String refusal = with(jar, role).expect(1);
    assertEquals(1, refusal.lines().count(), refusal);
    assertContains(refusal, artifact + " " + version, jar + ".jar", need, "Pin " + pin);
  }

  @Test
  void shouldStartAWatchdogWithLibrariesThatOnlyANodeCannotUse() throws IOException {
    assertEquals("", with("disruptor-2.10.4 chronicle-wire-2.24ea14", "watchdog").expect(0));
  }

  private static String libraries(Predicate<String> isWanted) {
    return TestFiles.list(LIB)
        .filter(jar -> isWanted.test(jar.getFileName().toString()))
        .map(Path::toString)
        .collect(Collectors.joining(":"));
  }

  private static Path shadedJar() {
    return TestFiles.list(HOME.resolve("engine/shaded/target"))
        .filter(jar -> jar.getFileName().toString().matches("hotpair-core-shaded-[0-9.]+\\.jar"))
        .max(Comparator.comparing(jar -> jar.toFile().lastModified()))
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"1.46.9, true", "1.46.9, false", "1.49.3, true", "1.49.3, false"})
  void shouldFailOverBesideTheApplicationsOwnAeron(String version, boolean isFirst) {
    Path aeron = TARGET.resolve("other-versions/aeron-all-" + version + ".jar");
    String classPath =
        String.join(
            ":",
            isFirst ? aeron + ":" + shadedJar() : shadedJar() + ":" + aeron,
            libraries(name -> name.matches(OF_SHADED)),
            TARGET.resolve("test-classes").toString());
    int port = portBase + 99;
    assertEquals(
        COUNTED + "Aeron " + version + "\n",
        java(OPTIONS, "-cp", classPath, AeronApplication.class.getName(), port).expect(0));
  }

  @Test
  void shouldApplyTheJvmOptionsToTheRelocatedAgrona() throws IOException {
    Path program =
        Files.writeString(
            directory.resolve("Threshold.java"),
            "void main() { IO.print(io.hotpair.shaded.agrona.nio.TransportPoller.ITERATION_THRESHOLD); }");
    String classPath = shadedJar() + ":" + libraries(name -> name.startsWith("agrona-"));
    assertEquals("8", java(OPTIONS, "-cp", classPath, program).expect(0));
  }

  @Test
  void shouldHideNoResourceOfTheApplicationsAeron() throws IOException {
    try (ZipFile jar = new ZipFile(shadedJar().toFile())) {
      Stream<String> names = jar.stream().map(ZipEntry::getName);
      assertEquals(
          List.of(),
          names.filter(name -> name.matches("native/.+|META-INF/services/io.aeron.*")).toList());
    }
  }

  @Test
  void shouldHaveNoRelocatedTypeInThePublicApi() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-protected", "-cp", shadedJar().toString()));
    try (ZipFile jar = new ZipFile(shadedJar().toFile())) {
      List<String> classes =
          jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class")).toList();
      assertEquals(List.of(), classes.stream().filter(n -> !n.startsWith("io/hotpair/")).toList());
      classes.stream()
          .filter(name -> name.matches("io/hotpair/engine/(?!kernel/|internal/).*"))
          .forEach(name -> arguments.add(name.replace(".class", "")));
    }
    String listing = Program.of(JAVA.resolveSibling("javap"), arguments).expect(0);
    List<String> publicTypes =
        Stream.of(listing.split("Compiled from .*\n")).filter(t -> t.startsWith("public")).toList();
    assertContains(String.join("", publicTypes), "ReplicatedService", "org.agrona.DirectBuffer");
    assertEquals(List.of(), publicTypes.stream().filter(type -> type.contains("shaded")).toList());
  }

  @Test
  void shouldServeAClientThatLacksChronicle() throws IOException {
    String classPath =
        libraries(name -> !name.matches(OF_CHRONICLE)) + ":" + TARGET.resolve("test-classes");
    try (Processes cluster = new Processes(directory)) {
      cluster.start("cluster", with("disruptor-3.4.4", "cluster"));
      // A client that has to wait for the cluster prints a notice, which is not expected below.
      Await.PROCESSES.until(
          () -> "redundancy in: " + cluster.output("cluster"),
          cluster::assertAlive,
          () -> cluster.output("cluster").lines().anyMatch("redundant"::equals));
      assertEquals("counted 100\n", java(OPTIONS, "-cp", classPath, MAIN, "sender").expect(0));
    }
  }

  @Test
  void shouldStartFromAFatJarWithoutManifests() throws IOException {
    Path fat = directory.resolve("fat.jar");
    Set<String> names = new HashSet<>();
    try (var out = new ZipOutputStream(Files.newOutputStream(fat))) {
      out.setLevel(0);
      for (Path jar : TestFiles.list(LIB).toList()) {
        try (var in = new ZipInputStream(Files.newInputStream(jar))) {
          for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
            String name = entry.getName();
            if (!name.matches("META-INF/(?!services/).*") && names.add(name)) {
              out.putNextEntry(new ZipEntry(name));
              in.transferTo(out);
            }
          }
        }
      }
    }
    String classPath = fat + ":" + TARGET.resolve("test-classes");
    assertEquals("", java(OPTIONS, "-cp", classPath, MAIN, "node").expect(0));
  }

  /** Follows the instructions in the error message literally. */
  @Test
  void shouldFailOverOnTheModulePath() throws IOException {
    List<String> module = List.of("-p", compileModule() + ":" + LIB, "-m", "app/" + MAIN, "pair");
    String refusal = java(OPTIONS, module).expect(1);
    Matcher remedy = Pattern.compile("java (-cp .* >java-options)\\.").matcher(refusal);
    assertTrue(remedy.find(), refusal);
    Program.of("sh", "-c", "'" + JAVA + "' " + remedy.group(1)).in(directory).expect(0);

    assertEquals(COUNTED, java("@java-options", module).expect(0));
  }

  private Path compileModule() throws IOException {
    Path classes = directory.resolve("app");
    Path descriptor = directory.resolve("module-info.java");
    Files.writeString(descriptor, "module app { requires io.hotpair.core; requires org.agrona; }");
    Path source = HOME.resolve("engine/dist/src/test/java/" + MAIN.replace('.', '/') + ".java");
    String[] arguments =
        Stream.of("-proc:none", "-p", LIB, "-d", classes, descriptor, source)
            .map(Object::toString)
            .toArray(String[]::new);
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    return classes;
  }
}
