package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets PIT plant faults in the kernel, the core, the journal and the transport, and reports which
 * of them the simulator and the unit tests miss. {@code -Dmutate} selects the {@linkplain
 * MutationArea#parse classes}. Without it, the test mutates one small class, to show that the
 * command works.
 */
@Tag("slow")
class MutationTest {
  private static final String SELECTION = System.getProperty("mutate");
  private static final int SEEDS =
      Integer.getInteger(MutationSeeds.PROPERTY, SELECTION == null ? 1 : 4);
  private static final int HOURS = 8;
  private static final Path ENGINE = TestFiles.HOME.resolve("engine").toAbsolutePath();
  private static final List<Path> MODULES =
      List.of(
          ENGINE.resolve("kernel"),
          ENGINE.resolve("core"),
          ENGINE.resolveSibling("journal"),
          ENGINE.resolveSibling("transport"));
  private static final List<Path> SOURCES = inModules("src/main/java");
  private static final List<Path> CLASSES = inModules("target/classes");
  private static final Path TARGET = ENGINE.resolve("tools/target");
  private static final Path PIT = TARGET.resolve("pitest");
  private static final Path REPORT = TARGET.resolve("mutations.txt");
  private static final MutationArea SAMPLE =
      new MutationArea(
          "sample",
          List.of("io.hotpair.engine.kernel.outputs.OutputWriter"),
          List.of("io.hotpair.engine.kernel.outputs.CopiedOutputsTest"));

  @TempDir private Path directory;

  @Test
  @Timeout(value = HOURS, unit = TimeUnit.HOURS)
  void shouldKillMutantsAndReportTheSurvivors() throws Exception {
    List<MutationArea> areas = SELECTION == null ? List.of(SAMPLE) : MutationArea.parse(SELECTION);

    Program.of(
            Program.JAVA,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            PIT + File.separator + "*",
            "org.pitest.mutationtest.commandline.MutationCoverageReport",
            "--targetClasses=" + join(areas.stream().flatMap(area -> area.classes().stream())),
            "--targetTests=" + join(testsOf(areas)),
            "--mutableCodePaths=" + join(CLASSES.stream().map(Path::toString)),
            "--sourceDirs=" + join(SOURCES.stream().map(Path::toString)),
            "--classPathFile=" + writeClassPath(),
            "--includeLaunchClasspath=false",
            "--jvmArgs=" + join(jvmOptions()),
            "--excludedGroups=slow&!mutation", // a JUnit tag expression
            "--avoidCallsTo=io.hotpair.engine.kernel.model.Invariants",
            "--timeoutConst=15000", // a timeout counts as a kill, also on a busy machine
            "--outputFormats=XML",
            "--reportDir=" + TARGET)
        .within(Duration.ofHours(HOURS))
        .expect(0);

    MutationReport report = new MutationReport(TARGET.resolve("mutations.xml"), SOURCES);
    Files.writeString(REPORT, report.describe(areas));
    assertTrue(report.killed() > 0, "no mutant was killed: see " + REPORT);
  }

  private static List<Path> inModules(String directory) {
    return MODULES.stream().map(module -> module.resolve(directory)).toList();
  }

  private static Stream<String> testsOf(List<MutationArea> areas) {
    return Stream.concat(
        Stream.of(MutationSeeds.class.getName()),
        areas.stream().flatMap(area -> area.tests().stream()));
  }

  /** PIT looks for tests only in directories, and Maven supplies the other modules as jars. */
  private Path writeClassPath() throws IOException {
    List<String> entries = new ArrayList<>();
    CLASSES.forEach(classes -> entries.add(classes.toString()));
    inModules("target/test-classes").forEach(classes -> entries.add(classes.toString()));
    entries.add(ENGINE.resolve("samples/target/test-classes").toString());
    entries.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    entries.add(PIT.resolve("junit-platform-launcher.jar").toString());
    return Files.write(directory.resolve("class-path"), entries);
  }

  /** PIT starts a JVM for each class and after each timeout, so optimizing would not pay off. */
  private Stream<String> jvmOptions() {
    return Stream.of(
        "@" + TestFiles.HOME.resolve(".mvn/java-options").toAbsolutePath(),
        "-Xmx1g",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-da:net.openhft.chronicle.core.threads.CleaningThreadLocal",
        "-Djava.io.tmpdir=" + directory, // a JVM that PIT kills leaves its files behind
        "-Dhotpair.home=" + TestFiles.HOME.toAbsolutePath(),
        "-D" + MutationSeeds.PROPERTY + "=" + SEEDS);
  }

  private static String join(Stream<String> words) {
    return words.distinct().collect(Collectors.joining(","));
  }
}
