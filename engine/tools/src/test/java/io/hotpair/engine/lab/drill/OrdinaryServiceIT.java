package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.helpdesk.HelpDesk;
import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.loading.ServiceJar;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link HelpDesk}, which is unlike the samples, through the commands that take a service. The
 * options only save time and CPU. The matrix, which repeats drills, and the soak take minutes and
 * are left out.
 */
class OrdinaryServiceIT {
  private static final String IDLE = "--set=hotpair.idle=wait";

  @TempDir private static Path jars;
  private static String classPath;

  @TempDir private Path directory;

  @BeforeAll
  static void buildJars() throws IOException {
    classPath = ServiceJar.helpDesk(jars);
  }

  @Test
  void shouldPassEveryKindOfSimulation() {
    run("simulate", "--seeds=2", "--nodes=2");
  }

  @Test
  void shouldPassTheDeterminismCheck() {
    run("check", "--count=2000");
  }

  @Test
  void shouldPassADrillAndTheJournalTools() throws Exception {
    run("drill", "--count=6000", IDLE, "--dir=" + directory.resolve("drill"));
    String node = directory.resolve("drill/node-0").toString();
    run("journal", "diff", "--replays", node);
    run("journal", "dump", node, "--stream=reports");
    run("journal", "export", node, "--format=csv", "--out=" + directory.resolve("all.csv"));
    run("shadow", "--from=" + node, "--against=" + classPath);
    assertLoggingStaysOutOfJson(node);
  }

  @Test
  void shouldPassARestoreDrill() {
    run("drill", "--restore", IDLE, "--count=2000", "--dir=" + directory);
  }

  @Test
  @SuppressWarnings("try") // closing waits for the processes
  void shouldAnswerALoad() throws Exception {
    Settings settings = Settings.defaults().with(Setting.SERVICE_JAR, classPath);
    try (ProcessPair pair = new ProcessPair(directory, settings)) {
      pair.startAll();
      run("load", "--count=2000", "--config=" + directory.resolve("client.properties"));
    }
  }

  private void assertLoggingStaysOutOfJson(String node) throws Exception {
    List<String> arguments = List.of("journal", "replay", node, "--json", "--jar=" + classPath);
    Program.Result replay = Program.java(List.of(), Hotpair.class, arguments).run();
    assertEquals(0, replay.exitCode(), replay.err());
    assertTrue(replay.out().matches("(\\{.*}\n)+"), replay.out());
    assertTrue(replay.err().contains("help desk: ticket 1000"));
  }

  private static void run(String... arguments) {
    CommandRun run =
        CommandRun.of(
            Stream.concat(Stream.of(arguments), Stream.of("--jar=" + classPath))
                .toArray(String[]::new));
    assertEquals(0, run.exitCode(), run.out() + run.err());
  }
}
