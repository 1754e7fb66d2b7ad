package io.hotpair.engine.recovery;

import static io.hotpair.engine.cli.CommandRun.assertRefused;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The refusals of {@code hotpair resume}. The system walks check its plans and its moves. */
final class ResumeCommandTest {
  @TempDir private Path directory;

  @Test
  void refusesADirectoryThatDoesNotExist() {
    assertRefused(1, resumeIn(directory.resolve("missing")), "does not exist", "target's primary");
  }

  @Test
  void withdrawsItsRequestIfNoNodeIsRunning() {
    assertRefused(1, resumeIn(directory, "--wait", "1"), "not resumed: no response within 1 s");
    assertEquals(List.<File>of(), List.of(directory.toFile().listFiles()));
  }

  @Test
  void refusesANegativePosition() {
    CommandRun run = resumeIn(directory, "--after", "-1");
    assertEquals(2, run.exitCode(), run::toString);
    assertContains(run.err(), "--after -1");
  }

  @Test
  void refusesTheLinksSource() throws IOException {
    Path file = directory.resolve("system.properties");
    SystemFile.write(
        file,
        "walk",
        SystemFile.SOURCE,
        Settings.defaults().with(Setting.DIR, directory.toString()));
    CommandRun run =
        CommandRun.of(
            List.of("resume", SystemFile.LINK, "--system", file.toString()),
            "--component",
            SystemFile.SOURCE,
            "--host",
            "a");

    assertRefused(1, run, "no link leads into the component 'source'");
  }

  private static CommandRun resumeIn(Path node, String... options) {
    return CommandRun.of(
        List.of("resume", SystemFile.LINK, "--set", "hotpair.dir=" + node), options);
  }

  @Test
  @Tag("slow")
  void leavesARunningLinkAlone() throws IOException {
    try (LinkedSites sites = newSites()) {
      sites.create();
      Cluster target = sites.target.cluster();
      Cluster.Roles roles = target.settle();

      assertRefused(1, sites.resumption.resume(roles.standby()), "this node is not the primary");
      assertRefused(
          1,
          new Operator(target).attempt(roles.primary().settings(), "resume", "source.other"),
          "no link from 'source.other'",
          "[" + SystemFile.LINK + "]");
      String running = "is not stopped. Its last output is " + sites.link.model.position();
      assertRefused(1, sites.resumption.resume(roles.primary()), running);
      assertRefused(1, sites.resumption.resume(roles.primary(), "--after", 1), running);
      assertRefused(1, sites.resumption.resume(roles.primary(), "--yes", 1), running);

      sites.source.traffic().run();
      sites.link.check();
      assertFalse(sites.link.isStopped());
    }
  }

  @Test
  @Tag("slow")
  void movesAStoppedLinkOnlyAsTheLastPlanShows() throws IOException, InterruptedException {
    try (LinkedSites sites = newSites()) {
      sites.create();
      sites.source.take(Variant.parse("prune:full"));
      sites.source.take(Variant.parse("promote"));
      sites.link.check();
      Resumption command = sites.resumption;
      NodeHost primary = sites.target.cluster().settle().primary();
      List<Long> outputs = sites.source.traffic().outputs();
      int shared = sites.link.model.shared(outputs);

      assertRefused(1, command.resume(primary, "--yes", 1), "1 is not the current plan");
      assertRefused(
          1,
          command.resume(primary, "--after", outputs.size() + 1),
          "the source has only " + outputs.size() + " outputs");
      assertRefused(1, command.resume(primary, "--after", 1), "has deleted its outputs up to");

      CommandRun earlier = command.resume(primary, "--after", shared - 1);
      assertContains(earlier.out(), "REPEATED: this component will apply output " + shared + " ");
      CommandRun last = command.resume(primary, "--after", shared + 1);
      assertContains(last.out(), "never apply the source's output " + (shared + 1) + ".");
      for (long id : List.of(planId(earlier), planId(last) + 1)) {
        assertRefused(1, command.resume(primary, "--yes", id), id + " is not the current plan");
      }

      assertRefused(
          1,
          command.resume(primary, "--after", shared, "--yes", planId(last)),
          "resumes after output " + (shared + 1) + ", not " + shared);
      sites.link.check();
      assertTrue(sites.link.isStopped());
      Operator operator = new Operator(sites.target.cluster());
      CommandRun status = operator.attempt(primary.settings(), "status", "--check");
      assertEquals(3, status.exitCode(), status::toString);
      assertContains(status.out(), "DEGRADED: the notice LINK_STOPPED is critical");
      command.run();
      sites.link.check();
      assertFalse(sites.link.isStopped());
    }
  }

  private LinkedSites newSites() throws IOException {
    return new LinkedSites(directory, FreePorts.findBase(2), 0, ThreadingMode.SHARED, 1);
  }

  private static long planId(CommandRun plan) {
    return Long.parseLong(Operator.read("--yes (\\d+)", plan.err()));
  }
}
