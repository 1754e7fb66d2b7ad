package io.hotpair.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the hotpair script in a checkout with stubs for Maven and Java that record their calls. */
class HotpairScriptTest {
  private static final Path SCRIPT = TestFiles.HOME.resolve("hotpair");
  private static final List<String> MODULES =
      List.of(
          "transport",
          "journal",
          "engine/kernel",
          "engine/core",
          "engine/samples",
          "engine/gateway",
          "engine/operator",
          "engine/lab",
          "engine/tools");
  private static final Instant LONG_AGO = Instant.parse("2026-01-01T00:00:00Z");

  /** A Maven stub that creates the files that the script expects from a build. */
  private static final String MAVEN =
      """
      #!/bin/sh
      touch begun
      echo "$JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS" >options-of-maven
      echo "$@" >>built
      mkdir -p engine/dist/target/lib
      for jar in engine/dist/target/hotpair-engine-1.jar engine/dist/target/lib/other.jar; do
        wc -l <built >$jar
      done
      cp -p begun engine/dist/target/hotpair-built
      """;

  /** A Java stub that prints which build is on its class path, and runs until its input closes. */
  private static final String JAVA =
      """
      #!/bin/sh
      for option; do
        case "$option" in
          -Xm[sxn]* | -XX:TieredStopAtLevel=* | -XX:+Use*GC | -XX:Freq*) echo "$option" ;;
          -version) exec "$REAL_JAVA" "$@" ;;
          *'/*') echo "build" $(cat "${option%/*}"/hotpair-engine-1.jar) in "${option%/*}" ;;
        esac
      done
      cat >/dev/null
      """;

  @TempDir private Path directory;
  private Path home;
  private String variable = "HOTPAIR_JAVA_OPTIONS";
  private String javaOptions = "";

  @BeforeEach
  void checkOut() throws IOException {
    home = Files.createDirectory(directory.toRealPath().resolve("check out"));
    write("hotpair", Files.readString(SCRIPT));
    write(".mvn/checkout.sh", Files.readString(SCRIPT.resolveSibling(".mvn/checkout.sh")));
    write("bin/mvn", MAVEN);
    write("jdk/bin/java", JAVA);
    write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
    write(".mvn/java-options", "");
    write("pom.xml", "");
    write("engine/dist/pom.xml", "");
    Files.createDirectories(home.resolve("engine/dist/src/main"));
    for (String module : MODULES) {
      write(module + "/pom.xml", "");
      write(module + "/src/main/Some.java", "");
    }
    for (Path file : TestFiles.walk(home).toList()) {
      Files.setLastModifiedTime(file, FileTime.from(LONG_AGO));
    }
  }

  private void write(String name, String text) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertTrue(file.toFile().setExecutable(true));
  }

  private void change() throws IOException {
    write("journal/src/main/Some.java", "changed");
  }

  private Process start(String... arguments) throws IOException {
    ProcessBuilder builder = Program.of(home.resolve("hotpair"), arguments).builder();
    builder.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
    builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
    builder.environment().put("REAL_JAVA", System.getProperty("java.home") + "/bin/java");
    builder.environment().put(variable, javaOptions);
    // The script must not appear to have been started by Maven.
    builder.environment().remove("MAVEN_CMD_LINE_ARGS");
    return builder.redirectErrorStream(true).start();
  }

  private static String end(Process process) throws IOException, InterruptedException {
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  private String run(String... arguments) throws IOException, InterruptedException {
    return end(start(arguments));
  }

  private void runMaven() {
    Program.of(home.resolve("bin/mvn")).in(home).expect(0);
  }

  private int builds() throws IOException {
    Path built = home.resolve("built");
    return Files.exists(built) ? Files.readAllLines(built).size() : 0;
  }

  @Test
  void shouldTakeWhatMavenHasBuilt() throws IOException, InterruptedException {
    runMaven();
    assertTrue(run("--version").contains("build 1 in"));
    assertEquals(1, builds());
    TestFiles.delete(home.resolve("engine/dist/target"));
    assertTrue(run("--version").contains("build 1 in"), "cleaned");
    change();
    runMaven();
    assertTrue(run("--version").contains("build 2 in"));
    assertEquals(2, builds());
  }

  @Test
  void shouldBuildOnceWhereSeveralNeedIt() throws IOException, InterruptedException {
    List<Process> all = List.of(start("drill"), start("node"), start("--version"));
    for (Process each : all) {
      assertTrue(end(each).contains("build 1 in"));
    }
    change();
    assertTrue(run("--version").contains("build 2 in"));
    assertEquals(2, builds());
  }

  @Test
  void shouldWaitForAMavenThatBuildsHere() throws IOException, InterruptedException {
    String ofHome = "-Dmaven.multiModuleProjectDirectory=" + home;
    Process maven = Program.of("sh", "-c", "read end; true", ofHome).start();
    Process waiting = start("--version");
    BufferedReader output = waiting.inputReader(UTF_8);
    assertEquals("hotpair: waiting for Maven, which builds here...", output.readLine());
    runMaven();
    waiting.getOutputStream().close();
    assertTrue(output.lines().anyMatch(line -> line.startsWith("build 1 in")));
    assertEquals(1, builds());
    end(maven);
  }

  @Test
  void shouldKeepABuildForAsLongAsItRuns() throws IOException, InterruptedException {
    Process first = start("--version");
    BufferedReader output = first.inputReader(UTF_8);
    String line = output.readLine();
    while (line.startsWith("hotpair: ") || line.startsWith("-X")) {
      line = output.readLine();
    }
    assertTrue(line.startsWith("build 1 in "), line);
    Path used = Path.of(line.substring("build 1 in ".length()));
    change();
    assertTrue(run("--version").contains("build 2 in"));
    assertTrue(Files.exists(used));
    first.getOutputStream().close();
    assertEquals(0, first.waitFor());
    change();
    assertTrue(run("--version").contains("build 3 in"));
    assertFalse(Files.exists(used));
  }

  /**
   * Covers cgroup v1 and v2, a limit on a parent group, and a cgroup path that is not visible in
   * the container.
   */
  @ParameterizedTest
  @CsvSource({
    "0::/unit, unit/memory.max, 1073741824, 512m",
    "0::/unit/inner, unit/memory.max, 1073741824, 512m",
    "4:memory:/docker/1, memory/docker/1/memory.limit_in_bytes, 536870912, 256m",
    "'4:cpu,memory:/docker/1', memory/memory.limit_in_bytes, 536870912, 256m",
    "4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, 12288m",
    "0::/, memory.max, 17179869184, 8192m",
    "0::/, memory.max, max, 12288m",
    "0::/unit, unit/memory.high, 1073741824, 512m",
    "4:memory:/, memory/memory.limit_in_bytes, 18446744073709551615, 12288m",
    "4:cpu:/, cpu/memory.limit_in_bytes, 536870912, 12288m",
  })
  void shouldGiveANodesHeapHalfOfWhatItsControlGroupsAllow(
      String groups, String file, String limit, String heap)
      throws IOException, InterruptedException {
    write("sys/" + file, limit + "\n");
    useHost(24, groups);
    assertTrue(run("node").contains("-Xmx" + heap + "\n"));
  }

  @Test
  void shouldLeaveRoomForTheNodeInAToolsContainer() throws IOException, InterruptedException {
    useHost(24, "0::/");
    assertTrue(run("journal").contains("-Xmx12288m\n"));
    write("sys/memory.max", "1073741824\n");
    assertTrue(run("journal").contains("-Xmx256m\n"));
  }

  @Test
  void shouldStartWithoutKnowingTheHostsMemory() throws IOException, InterruptedException {
    useHost(24, "0::/");
    Files.delete(home.resolve("proc/meminfo"));
    assertTrue(run("node").contains("-Xmx2048m\n"));
  }

  /** Lets the script read the host's memory and its cgroups from the test's files. */
  private void useHost(long gib, String groups) throws IOException {
    write("proc/meminfo", "MemTotal:  " + (gib << 20) + " kB\n");
    write("proc/self/cgroup", groups + "\n");
    Path link = Files.createSymbolicLink(directory.resolve("no-space"), home);
    write(
        "hotpair",
        Files.readString(SCRIPT)
            .replace("/sys/fs/cgroup", link + "/sys")
            .replace("</proc/", "<" + link + "/proc/"));
  }

  @ParameterizedTest
  @CsvSource({
    "node, HOTPAIR_JAVA_OPTIONS, '', -Xms48m -Xmx31744m",
    "node, JAVA_TOOL_OPTIONS, -Xmx10g, -Xms48m",
    "node, JDK_JAVA_OPTIONS, -XX:MaxHeapSize=10g, -Xms48m",
    "node, JDK_JAVA_OPTIONS, @FILES/heap, -Xms48m",
    "node, JDK_JAVA_OPTIONS, @FILES/unterminated -Xmx3g, -Xms48m",
    "node, JAVA_TOOL_OPTIONS, -XX:MaxRAMPercentage=75, -Xms48m",
    "node, JAVA_TOOL_OPTIONS, -Xms1g -Xmn64m, -Xmx31744m",
    "node, JAVA_TOOL_OPTIONS, -Xms40G, ''",
    "node, JAVA_TOOL_OPTIONS, -Dnot=-Xmx1g, -Xms48m -Xmx31744m",
    "gateway, JAVA_TOOL_OPTIONS, -Xms1g -Xmx2g, ''",
    "skip, HOTPAIR_JAVA_OPTIONS, '', -Xms32m -Xmx31744m",
    "status, HOTPAIR_JAVA_OPTIONS, -Xms268435457, -Xms268435457",
    "simulate, JAVA_TOOL_OPTIONS, -Xmx131072k, ''",
    "simulate, JAVA_TOOL_OPTIONS, -Xmx128m -Xmx1t, -Xms256m",
  })
  void shouldPassNoHeapSizeThatOverridesOrContradictsTheUsers(
      String command, String name, String options, String passed)
      throws IOException, InterruptedException {
    Files.writeString(directory.resolve("heap"), "-Da=b\n\"-Xmx10g\" # the heap\n");
    Files.writeString(directory.resolve("unterminated"), "-Da=b");
    useHost(512, "0::/");
    variable = name;
    javaOptions = options.replace("FILES", directory.toString());
    assertEquals(
        passed,
        String.join(" ", run(command).lines().filter(line -> line.startsWith("-Xm")).toList()));
  }

  @ParameterizedTest
  @CsvSource({
    "HOTPAIR_JAVA_OPTIONS, -XX:+UseZGC, Z",
    "HOTPAIR_JAVA_OPTIONS, -XX:+UseSerialGC, Serial",
    "HOTPAIR_JAVA_OPTIONS, -XX:+UseGCOverheadLimit, Shenandoah",
    "HOTPAIR_JAVA_OPTIONS, @FILES/selecting, ''",
    "HOTPAIR_JAVA_OPTIONS, -XX:VMOptionsFile=FILES/selecting, ''",
    "HOTPAIR_JAVA_OPTIONS, @FILES/commenting, Shenandoah",
    "JAVA_TOOL_OPTIONS, -Da=b -XX:+UseG1GC, ''",
    "HOTPAIR_JAVA_OPTIONS, -XX:+UseG1GC -XX:-UseG1GC, Shenandoah G1",
    "JDK_JAVA_OPTIONS, -XX:+UseSerialGC, ''"
  })
  void shouldGiveANodeShenandoahUnlessTheUserSelectsAnotherCollector(
      String name, String options, String passed) throws IOException, InterruptedException {
    write("jdk/lib/server/libjvm.so", "ShenandoahGCMode");
    Files.writeString(directory.resolve("selecting"), "-XX:+UseParallelGC\n");
    Files.writeString(directory.resolve("commenting"), "# -XX:+UseParallelGC\n");
    variable = name;
    javaOptions = options.replace("FILES", directory.toString());
    assertEquals(passed, collectorsOf("node"));
    assertFalse(Files.readString(home.resolve("options-of-maven")).contains("GC"));
  }

  @Test
  void shouldGiveOnlyServersZgcIfTheJdkLacksShenandoah() throws IOException, InterruptedException {
    assertEquals("Z", collectorsOf("node"));
    assertEquals("Z", collectorsOf("gateway"));
    assertEquals("Serial", collectorsOf("journal"));
  }

  private String collectorsOf(String command) throws IOException, InterruptedException {
    return run(command)
        .lines()
        .filter(line -> line.matches("-XX:\\+Use\\w+GC"))
        .map(line -> line.replaceAll("-XX:\\+Use|GC", ""))
        .collect(Collectors.joining(" "));
  }

  @Test
  void shouldRefuseAnOlderJava() throws IOException, InterruptedException {
    write("jdk/release", "JAVA_VERSION=\"24.0.2\"\n");
    Process process = start("--version");
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(1, process.waitFor(), output);
    assertTrue(output.matches("hotpair: Java 24 .* too old: .* Java 25 or later\n"), output);
  }

  /** Without this option, the compiler can keep the iterators of Aeron's pollers. */
  @ParameterizedTest
  @CsvSource({"node", "watchdog", "gateway", "feed"})
  void shouldLimitInlining(String command) throws IOException, InterruptedException {
    assertEquals(
        List.of("-XX:FreqInlineSize=110"),
        run(command).lines().filter(line -> line.startsWith("-XX:FreqInlineSize")).toList());
  }

  @ParameterizedTest
  @CsvSource({"7, true", "8, false"})
  void shouldCountProcessorsAsTheJvmDoes(int processors, boolean isQuickCompilerOnly)
      throws IOException, InterruptedException {
    javaOptions = "-XX:ActiveProcessorCount=" + processors;
    assertEquals(isQuickCompilerOnly, run("drill").contains("-XX:TieredStopAtLevel=1"));
    assertEquals(isQuickCompilerOnly, run("simulate").contains("-XX:TieredStopAtLevel=1"));
    assertFalse(run("simulate", "--seeds=9").contains("-XX:TieredStopAtLevel=1"));
  }
}
