package io.hotpair.dist;

import static io.hotpair.testing.Program.JAVA;
import static io.hotpair.testing.TestFiles.HOME;
import static io.hotpair.testing.TextAssertions.assertContains;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.docs.LinksTest;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the unpacked archive from another directory, without Maven or a JDK. */
class ArchiveIT {

  /** The only programs besides Java that the script may require. */
  private static final List<String> TOOLS =
      List.of("bash", "cat", "dirname", "getconf", "head", "locale", "readlink", "sed");

  /** Limits the JVM to the modules of a typical JRE, which has no compiler. */
  private static final String RUNTIME_ONLY =
      "--limit-modules=java.se,jdk.unsupported,jdk.management,jdk.net,jdk.zipfs";

  private static final Path JAVAC = JAVA.resolveSibling("javac");

  @TempDir private static Path directory;

  private static Path archive;

  @BeforeAll
  static void unpack() throws IOException {
    archive = unpackInto("un packed");
    Path tools = Files.createDirectory(directory.resolve("bin"));
    for (String tool : TOOLS) {
      Path caller = tools.resolve(tool);
      Files.writeString(caller, "#!/bin/sh\nexec '" + found(tool) + "' \"$@\"\n");
      assertTrue(caller.toFile().setExecutable(true));
    }
  }

  private static Path unpackInto(String name) throws IOException {
    Path unpacked = Files.createDirectory(directory.resolve(name));
    Path target = HOME.resolve("engine/dist/target");
    run(Program.of("tar", "-xzf", only(target, "*.tar.gz"), "-C", unpacked));
    return only(unpacked, "*");
  }

  @Test
  void shouldContainEverythingThatItsManualLinksTo() throws IOException {
    LinksTest.assertLinksResolve(
        archive, TestFiles.walk(archive).filter(file -> file.toString().endsWith(".md")).toList());
    assertTrue(Files.exists(archive.resolve("docs/README.md")));
    assertTrue(Files.isExecutable(archive.resolve("docs/tally/run")));
    assertFalse(Files.exists(archive.resolve("docs/positions/target")));
  }

  @Test
  void shouldGiveEachJarAModuleNameAndPackagesOfItsOwn() throws IOException {
    Set<String> names = new TreeSet<>();
    Set<String> packages = new HashSet<>();
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(archive.resolve("lib"), "hotpair*")) {
      for (Path jar : jars) {
        ModuleDescriptor module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
        names.add(module.name());
        module.packages().forEach(name -> assertTrue(packages.add(name), name + " is split"));
      }
    }

    assertTrue(names.contains("io.hotpair.core"), names::toString);
    assertTrue(names.stream().allMatch(name -> name.startsWith("io.hotpair.")), names::toString);
  }

  /** Only the descriptor is compiled as a module, so the compiler cannot tell what it lacks. */
  @ParameterizedTest
  @ValueSource(strings = {"core", "tools"})
  void shouldExportEveryPackageAndCompileAsAModule(String name) throws IOException {
    Path lib = archive.resolve("lib");
    Path jar = only(lib, "hotpair-" + name + "-*.jar");
    ModuleDescriptor module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
    assertEquals(
        module.packages(),
        module.exports().stream().map(ModuleDescriptor.Exports::source).collect(toSet()));

    List<Path> sources =
        TestFiles.walk(HOME.resolve("engine/" + name + "/src/main"))
            .filter(file -> file.toString().endsWith(".java"))
            .toList();
    Program.of(JAVAC, "-proc:none", "-p", lib, "-d", directory.resolve(name), sources).expect(0);
  }

  /** A node checks the JVM first, and {@code doctor} does not. */
  @ParameterizedTest
  @ValueSource(strings = {"io.hotpair.engine.JvmOptions.requireAll();", ""})
  void shouldLetTheCoreModuleUseANodesLibrariesOnTheClassPath(String check) throws IOException {
    Path lib = archive.resolve("lib");
    Map<Boolean, String> byIsModule =
        TestFiles.list(lib)
            .collect(
                partitioningBy(
                    jar ->
                        jar.getFileName()
                            .toString()
                            .matches("(hotpair-(core|kernel|journal|transport)|aeron|agrona)-.*"),
                    mapping(Path::toString, joining(":"))));
    Path options =
        Files.writeString(
            directory.resolve("module-options"),
            Program.of(JAVA, "-jar", only(lib, "hotpair-core-*.jar"), "--module-path").expect(0));
    Path source =
        Files.writeString(
            directory.resolve("Pin.java"),
            """
            import net.openhft.affinity.Affinity;
            class Pin {
              public static void main(String[] arguments) {
                %s
                io.hotpair.engine.internal.host.PinnedAgent.pin(Affinity.getCpu());
                System.out.println("cores: " + Affinity.getAffinity().cardinality());
              }
            }
            """
                .formatted(check));
    Program.of(JAVAC, "-proc:none", "-cp", lib + "/*", source).expect(0);

    String classPath = byIsModule.get(false) + ":" + directory;
    String output =
        Program.of(JAVA, "@" + options, "-p", byIsModule.get(true), "-cp", classPath, "Pin")
            .expect(0);

    assertContains(output, "cores: 1");
  }

  @Test
  void shouldListEveryLibraryWithItsChecksumAndLicence() throws IOException {
    JsonNode components =
        new ObjectMapper().readTree(archive.resolve("bom.json").toFile()).get("components");
    List<String> checksums = components.findValuesAsString("content");
    List<Path> libraries =
        TestFiles.list(archive.resolve("lib"))
            .filter(jar -> !jar.getFileName().toString().startsWith("hotpair-engine-"))
            .toList();
    assertEquals(libraries.size(), components.size());
    for (Path jar : libraries) {
      assertTrue(
          checksums.contains(run(Program.of("sha256sum", jar)).split(" ", -1)[0]), jar::toString);
    }
    for (JsonNode each : components) {
      String name = each.get("name").asString() + "-" + each.get("version").asString();
      Path texts = archive.resolve("licenses").resolve(name + "-jar");
      assertTrue(
          name.startsWith("hotpair-")
              || each.findValuesAsString("id").contains("Apache-2.0")
              || (Files.exists(texts) && TestFiles.walk(texts).anyMatch(Files::isRegularFile)),
          "add the licence of " + name + " to engine/dist/src/main/licenses");
      if (each.path("licenses").size() > 1) {
        assertContains(
            Files.readString(archive.resolve("licenses/README.txt")), each.get("name").asString());
      }
    }
  }

  private static Path only(Path parent, String pattern) throws IOException {
    try (DirectoryStream<Path> matches = Files.newDirectoryStream(parent, pattern)) {
      List<Path> all = new ArrayList<>();
      matches.forEach(all::add);
      assertEquals(1, all.size(), () -> parent + "/" + pattern + ": " + all);
      return all.get(0);
    }
  }

  private static Path found(String tool) {
    return Stream.of(System.getenv("PATH").split(":"))
        .map(each -> Path.of(each, tool))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new AssertionError(tool + " is not on the PATH"));
  }

  /** Runs a command that must succeed, and returns its standard output and error. */
  private static String run(Program program) {
    return program.env("JAVA_HOME", System.getProperty("java.home")).in(directory).expect(0);
  }

  private static String runBare(Object program, String... arguments) {
    Program bare = Program.of(program, arguments).env("PATH", directory.resolve("bin"));
    return run(bare.env("HOTPAIR_JAVA_OPTIONS", RUNTIME_ONLY));
  }

  @Test
  void shouldRunWithNothingButARuntime() {
    Path hotpair = archive.resolve("hotpair");
    String version = runBare(hotpair, "--version");
    assertTrue(
        version.startsWith(archive.getFileName().toString().replaceFirst("-", " ") + "+"), version);
    assertTrue(runBare(hotpair, "settings").contains("hotpair.cluster = hotpair"));
    String simulated =
        runBare(hotpair, "simulate", "--seeds", "10", "--nodes", "2", "--kinds", "transient");
    assertTrue(
        simulated.startsWith("transient, 2 nodes, 1 watchdog, seeds 1 to 10: 10 runs, 0 failed"),
        simulated);
  }

  @Test
  void shouldLoadClassesFromTheClassDataArchiveUntilAJarChanges() throws IOException {
    Path own = unpackInto("with classes");
    String fromArchive = "io.hotpair.engine.cli.Hotpair source: shared objects file";
    assertFalse(runWith(own, "--version", "-Xlog:class+load").contains(fromArchive));

    // The archive serves the default collector, whichever collector its creator had.
    String created =
        run(Program.of(own.resolve("hotpair"), "cache").env("JAVA_TOOL_OPTIONS", "-XX:+UseZGC"));
    assertTrue(created.contains("\ncreated " + own.toRealPath().resolve("lib")), created);
    assertTrue(runWith(own, "--version", "-Xlog:class+load").contains(fromArchive));
    assertTrue(runWith(own, "--version", "-XX:-UseCompressedOops").matches("hotpair \\S+\\R"));
    assertTrue(runWith(own, "--version", "-XX:+UseG1GC -Xlog:class+load").contains(fromArchive));
    assertTrue(runWith(own, "--version", "-XX:+UseZGC").matches("hotpair \\S+\\R"));

    Path jar = only(own.resolve("lib"), "hotpair-core-*.jar");
    Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));
    String loaded = runWith(own, "--version", "-Xlog:class+load");
    assertFalse(loaded.contains(fromArchive));
    assertTrue(loaded.contains("java.lang.Object source: shared objects file"), "the JDK's own");
  }

  @Test
  void shouldQuoteNonAsciiInputIfALocaleIsNotInstalled() {
    String script = "! LC_ALL= LANG=C.UTF-8 LC_TIME=xx_XX \"$0\" $'b\\xc3\\xb6rse'";
    String error = runBare("bash", "-c", script, archive.resolve("hotpair").toString());
    assertTrue(error.contains("'b\u00f6rse'"), error);
  }

  private static String runWith(Path own, String command, String jvmOptions) {
    return run(Program.of(own.resolve("hotpair"), command).env("HOTPAIR_JAVA_OPTIONS", jvmOptions));
  }

  @Test
  void shouldHaveJarsThatStartByThemselves() throws IOException {
    Path lib = archive.resolve("lib");
    String engine = only(lib, "hotpair-engine-*.jar").toString();
    String simulated =
        runBare(
            JAVA,
            "-jar",
            engine,
            "simulate",
            "--seeds",
            "2",
            "--nodes",
            "2",
            "--kinds",
            "transient");
    assertTrue(simulated.contains(" 2 runs, 0 failed"), simulated);
    String core = only(lib, "hotpair-core-*.jar").toString();
    assertEquals(Files.readString(archive.resolve("java-options")), runBare(JAVA, "-jar", core));
  }
}
