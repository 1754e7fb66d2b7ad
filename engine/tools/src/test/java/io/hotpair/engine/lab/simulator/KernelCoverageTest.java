package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jacoco.agent.rt.RT;
import org.jacoco.cli.internal.Main;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reports the kernel's branch coverage under the simulator alone. {@code -Dcoverage.seeds} sets the
 * number of seeds for each kind of run and cluster size.
 */
@Tag("slow")
@Tag("optimized")
class KernelCoverageTest {
  private static final int SEEDS = Integer.getInteger("coverage.seeds", 8);
  private static final String KERNEL = "io/hotpair/engine/kernel";
  private static final Path MODULE = TestFiles.HOME.resolve("engine/kernel");
  private static final Path REPORT =
      TestFiles.HOME.resolve("engine/tools/target/kernel-coverage.txt");

  @TempDir private Path directory;

  @Test
  void shouldReachMostBranchesOfTheKernel() throws Exception {
    Path data = directory.resolve("jacoco.exec");
    Path xml = directory.resolve("jacoco.xml");
    String agent =
        "-javaagent:" + jarOf(RT.class) + "=includes=io.hotpair.engine.kernel.*,destfile=" + data;
    Program.java(
            List.of(
                agent,
                "-XX:TieredStopAtLevel=4",
                "-XX:FreqInlineSize=50",
                "-XX:InlineSmallCode=500"),
            Hotpair.class,
            "simulate",
            "--seeds=" + SEEDS,
            "--watchdogs=1,3",
            "--no-twice",
            "--trace=0")
        .within(Duration.ofMinutes(30))
        .expect(0);
    Program.bareJava(
            "-jar",
            jarOf(Main.class),
            "report",
            data,
            "--classfiles",
            jarOf(ReplicatedState.class),
            "--xml",
            xml)
        .expect(0);

    BranchCoverage coverage = new BranchCoverage(xml, KERNEL, MODULE.resolve("src/main/java"));
    Files.writeString(REPORT, coverage.report());

    assertTrue(coverage.percent() >= 75, "the simulator reaches too little: see " + REPORT);
  }

  private static Path jarOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }
}
