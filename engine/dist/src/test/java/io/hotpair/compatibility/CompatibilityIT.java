package io.hotpair.compatibility;

import static io.hotpair.compatibility.MixedCluster.WATCHDOG;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.storage.StoredViewFile;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.process.server.ProcessLog;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks the two compatibility promises against the last release, built from the Git history. */
@Tag("compatibility")
class CompatibilityIT {
  private static final Pattern DIGEST = Pattern.compile("digest\\W+([0-9a-f]{8,16})");
  private static final Pattern JSON_KEY = Pattern.compile("\"(\\w+)\":");

  @TempDir private static Path builds;
  private static Release old;
  private static Release current;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @BeforeAll
  @Timeout(value = 15, unit = TimeUnit.MINUTES) // longer than the timeout of the build
  static void build() throws IOException {
    old = Release.buildLast(builds.resolve("old"));
    current = Release.unpack(TestFiles.HOME, builds.resolve("current"));
  }

  @Test
  void shouldKeepThePublicApi() {
    assertEquals(List.of(), PublicApi.breaks(old, current));
  }

  @Test
  void shouldKeepCommandsSettingsAndMetrics() {
    Set<String> gone = Names.documentedBy(old);
    assertTrue(gone.containsAll(List.of("hotpair move --to", "hotpair.dir", "hotpair_node_role")));
    gone.removeAll(Names.acceptedBy(current));
    assertEquals(Set.of(), gone);
  }

  @Test
  void shouldOpenWhatTheReleaseStored() throws IOException {
    Path backup = directory.resolve("backup");
    try (MixedCluster cluster = new MixedCluster(directory.resolve("stored"))) {
      cluster.startAll(old, "--create");
      load(cluster, old, 5_000);
      cluster.command(old, "node-0", "snapshot").expect(0);
      load(cluster, old, 500);
      cluster.command(old, "node-0", "backup", "--to", backup).expect(0);
      Path node = cluster.directoryOf("node-0");
      List<String> outputs = outputs(cluster, old, lastOutput(node));
      Set<String> keys = statusKeys(cluster, old);
      MixedCluster.SERVERS.forEach(cluster.processes::kill);

      current.hotpair("journal", "verify", node).expect(0);
      String digest = digest(old, node);
      assertEquals(digest, digest(current, node));
      assertEquals(digest, digest(current, node, "--from-snapshot"));
      try (StoredViewFile file = StoredViewFile.open(node)) {
        assertEquals(2, file.found().view().members().size(), "an unreadable view counts as none");
      }
      cluster.startAll(current);
      assertEquals(outputs, outputs(cluster, current, outputs.size()));
      String events = TestFiles.text(ProcessLog.file(node, "node-0"));
      assertContains(events, "\"restored\"");
      assertFalse(events.contains("outputsRebuilt"), "a replay must not hide an unreadable log");
      load(cluster, current, 500);
      keys.removeAll(statusKeys(cluster, current));
      assertEquals(Set.of(), keys);
      cluster.processes.close();
      assertEquals(outputs, outputsAfterRestore(backup, outputs.size()));
    }
  }

  private List<String> outputsAfterRestore(Path backup, long count) throws IOException {
    try (MixedCluster cluster = new MixedCluster(directory.resolve("restored"))) {
      List<String> targets =
          List.of(
              "--node=0=" + cluster.directoryOf("node-0"),
              "--node=1=" + cluster.directoryOf("node-1"),
              "--watchdog=" + cluster.directoryOf(WATCHDOG));
      cluster.command(current, "client", "restore", "--from", backup, targets).expect(0);
      cluster.startAll(current);
      return outputs(cluster, current, count);
    }
  }

  /** Follows docs/upgrade.md, with one rollback. The client keeps the old build. */
  @Test
  void shouldUpgradeUnderLoadAndThenFailOver() throws IOException, InterruptedException {
    try (MixedCluster cluster = new MixedCluster(directory)) {
      cluster.startAll(old, "--create");
      cluster.processes.start(
          "client",
          cluster.command(old, "client", "load", "--rate=500", "--seconds=1800", "--json"));
      cluster.awaitProgress();

      cluster.replace(current, "node-1");
      cluster.replace(old, "node-1");
      cluster.replace(current, "node-1");
      cluster.command(old, WATCHDOG, "move", "--to=1").expect(0);
      cluster.replace(current, "node-0");
      cluster.replace(current, WATCHDOG);
      cluster.await(
          "node-0", state -> state.own().value(CounterName.HOTPAIR_RULES) == ReplicatedState.RULES);
      cluster.await(
          WATCHDOG,
          state -> state.own().value(CounterName.WIRE_VERSION) == SpeaksFrame.OWN.newest());
      cluster.processes.kill("node-1");
      cluster.awaitProgress();

      cluster.processes.stop("client");
      String journal = current.hotpair("journal", "dump", cluster.directoryOf("node-0")).expect(0);
      long operations = journal.lines().filter(line -> line.contains("OPERATION")).count();
      assertContains(
          cluster.processes.output("client"), "\"lost\":0", "\"answered\":" + operations + ",");
      for (String name : List.of(WATCHDOG, "node-0")) {
        String build = "\"build\":\"" + Build.CURRENT + "\"";
        assertContains(cluster.command(current, name, "status", "--json").expect(0), build);
        assertContains(TestFiles.text(ProcessLog.file(cluster.directoryOf(name), name)), build);
      }
    }
  }

  private static void load(MixedCluster cluster, Release build, int count) {
    cluster.command(build, "client", "load", "--rate=3000", "--count=" + count).expect(0);
  }

  private static List<String> outputs(MixedCluster cluster, Release build, long count) {
    Program.Result result =
        cluster
            .command(
                build, "client", "follow", "executions", "--hex", "--from=1", "--count=" + count)
            .run();
    assertEquals(count, result.out().lines().count(), result::err);
    return result.out().lines().toList();
  }

  private static long lastOutput(Path node) {
    String dump =
        old.hotpair("journal", "dump", node.resolve("outputs"), "--stream=executions").expect(0);
    long count = dump.lines().filter(line -> line.contains("executions")).count();
    assertTrue(count > 5_000, dump);
    return count;
  }

  private static String digest(Release build, Path node, String... options) {
    String out = build.hotpair("journal", "replay", node, "--digest", options).expect(0);
    return DIGEST
        .matcher(out)
        .results()
        .reduce((a, b) -> b)
        .orElseThrow(() -> new AssertionError(out))
        .group(1);
  }

  private static Set<String> statusKeys(MixedCluster cluster, Release build) throws IOException {
    Set<String> keys = new TreeSet<>();
    for (String name : List.of(WATCHDOG, "node-0")) {
      String json = cluster.command(build, name, "status", "--json").expect(0);
      JsonNode status = new ObjectMapper().readTree(json);
      // The keys of notices come and go.
      status
          .findParents("notices")
          .forEach(process -> ((ObjectNode) process).putNull("notices").putNull("noticeCodes"));
      JSON_KEY
          .matcher(status.toString())
          .results()
          .forEach(key -> keys.add(name + " " + key.group(1)));
    }
    return keys;
  }
}
