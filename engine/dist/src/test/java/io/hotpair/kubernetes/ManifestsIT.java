package io.hotpair.kubernetes;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.text.Build;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the commands, settings and probes of the manifests in namespaces, without an operator. */
class ManifestsIT {
  private static final Await WAIT = Await.COMMANDS.within(Duration.ofMinutes(3));
  private static final String NODES = "statefulset/hotpair-node";
  private static final String WATCHDOG = "statefulset/hotpair-watchdog";
  private static final String GATEWAY = "deployment/hotpair-gateway";
  private static final String CONFIG = "--config=/etc/hotpair/cluster.properties";

  @TempDir private Path directory;
  private final Map<String, List<Pod>> workloads = new LinkedHashMap<>();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private Platform platform;
  private Image image;
  private Trader trader;

  @BeforeEach
  void install() throws IOException {
    platform = Platform.install(directory);
    opened.push(platform.network());
    image = platform.image();
    for (String name : List.of(NODES, WATCHDOG, GATEWAY)) {
      JsonNode workload = platform.archive().object(name);
      IntStream ordinals = IntStream.range(0, workload.at("/spec/replicas").asInt());
      workloads.put(name, ordinals.mapToObj(n -> Pod.of(platform, workload, n)).toList());
    }
    all().forEach(opened::push);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(opened);
  }

  @Test
  void shouldLoseNothingAndNeedNobody() throws IOException {
    Map<String, String> ofWatchdog = workloads.get(WATCHDOG).get(0).addedVariables();
    ofWatchdog.put("HOTPAIR_REGISTER_BOOTSTRAP", "true"); // as "pods create" does
    start(all());
    ofWatchdog.clear();
    awaitReady(all());
    trader = new Trader(platform);
    opened.push(trader);
    awaitAnswers();
    assertTrue(hasWatchdogCreatedACluster());
    checkTools();

    loseVolume(workloads.get(NODES).get(0));
    loseVolume(workloads.get(WATCHDOG).get(0));
    loseVolume(workloads.get(NODES).get(1));
    rescheduleAll();
    assertFalse(hasWatchdogCreatedACluster(), "on its second volume");
    loseAllVolumes();
  }

  private void loseAllVolumes() throws IOException {
    stop(all());
    List<Pod> members =
        all().stream().filter(pod -> !workloads.get(GATEWAY).contains(pod)).toList();
    for (Pod pod : members) {
      TestFiles.delete(pod.claim());
    }
    start(members);
    Pod watchdog = workloads.get(WATCHDOG).get(0);
    WAIT.state(
        watchdog::output, output -> output.matches("(?s).*(REGISTER_MISSING|NO_STORED_VIEW).*"));
    assertFalse(hasWatchdogCreatedACluster(), "without any volume");
  }

  private boolean hasWatchdogCreatedACluster() {
    Path events = workloads.get(WATCHDOG).get(0).claim().resolve("hotpair/watchdog-events.jsonl");
    return TestFiles.text(events).contains("createdEmptyCluster");
  }

  private void checkTools() {
    for (Pod pod : all()) {
      String metric =
          "hotpair_build_info{cluster=\"exchange-1\",commit=\"" + Build.CURRENT.commit();
      assertContains(pod.get("status", "/metrics").expect(0), metric);
    }
    Pod node = workloads.get(NODES).get(1);
    assertContains(node.get("status", "/metrics").expect(0), "hotpair_node_role{", "node-1");
    assertContains(
        workloads.get(WATCHDOG).get(0).get("status", "/metrics").expect(0), "hotpair_watchdog_");
    WAIT.state(node.hotpair("status", "--check", CONFIG)::run, sidecar -> sidecar.exitCode() == 0);
    assertContains(
        trader
            .pod()
            .hotpair("doctor", "--local", "--config=/etc/hotpair/gateway.properties")
            .expect(0),
        "This host is " + trader.pod().address());
  }

  private void loseVolume(Pod pod) throws IOException {
    awaitReady(all());
    pod.close();
    pod.awaitExit();
    TestFiles.delete(pod.claim());
    awaitAnswers();
    awaitReady(all().stream().filter(other -> other != pod).toList());
    start(List.of(pod));
    awaitReady(all());
    awaitAnswers();
  }

  private void rescheduleAll() throws IOException {
    stop(all());
    List<Pod> nodes = workloads.get(NODES);
    start(nodes);
    for (Pod node : nodes) {
      WAIT.state(node::output, output -> output.contains(" runs"));
      assertTrue(node.isLive() && !node.isReady(), "it waits for the watchdog");
    }
    start(all().stream().filter(pod -> !nodes.contains(pod)).toList());
    awaitReady(all());
    awaitAnswers();
  }

  @Test
  void shouldObeyASigtermThatArrivesBeforeTheJvmRuns() throws IOException {
    Path java = Files.createDirectories(image.root().resolve("slow/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho starting\nexec sleep 600\n");
    Files.writeString(image.root().resolve("slow/release"), "JAVA_VERSION=\"25\"\n");
    assertTrue(java.toFile().setExecutable(true, false));
    Pod node = workloads.get(NODES).get(0);
    node.schedule();
    node.start(node.container("JAVA_HOME=/slow", image.entrypoint(), "node"));
    WAIT.state(node::output, output -> output.contains("starting"));

    node.terminate();

    assertEquals(143, node.awaitExit());
  }

  @Test
  void shouldFindAFileThatRootHasLeft() throws IOException {
    for (Pod pod : all()) {
      pod.schedule();
      pod.publish();
    }
    Pod node = workloads.get(NODES).get(0);
    node.container("mkdir", "/data/hotpair").expect(0);
    node.hotpair("doctor", "--local", CONFIG).expect(0);

    Program.of("install", "-m", "644", "/dev/null", node.claim().resolve("hotpair/lock")).expect(0);

    assertContains(node.hotpair("doctor", "--local", CONFIG).expect(1), "write /data/hotpair/lock");
  }

  private List<Pod> all() {
    return workloads.values().stream().flatMap(List::stream).toList();
  }

  /** Each pod is live while its own name is still missing, or still has the old address. */
  private static void start(List<Pod> pods) throws IOException {
    for (Pod pod : pods) {
      pod.schedule();
      pod.start();
    }
    for (Pod pod : pods) {
      WAIT.state(
          pod::output, text -> text.contains("waiting until") || text.contains("listens on"));
      assertTrue(pod.isLive(), pod::toString);
    }
    for (Pod pod : pods) {
      pod.publish();
    }
  }

  private static void stop(List<Pod> pods) {
    pods.forEach(Pod::terminate);
    pods.forEach(pod -> assertEquals(0, pod.awaitExit(), pod::toString));
  }

  private void awaitReady(List<Pod> pods) {
    WAIT.until(
        () -> "readiness: " + all(),
        () -> pods.forEach(pod -> assertTrue(pod.isLive(), pod::toString)),
        () -> pods.stream().allMatch(Pod::isReady));
  }

  private void awaitAnswers() {
    long before = trader.answers();
    WAIT.until(() -> "answers: " + all(), () -> trader.answers() >= before + 60);
  }
}
