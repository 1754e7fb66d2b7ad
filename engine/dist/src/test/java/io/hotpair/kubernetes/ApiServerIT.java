package io.hotpair.kubernetes;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page's procedures with a real control plane and real processes, under load. */
class ApiServerIT {
  private static final Await WAIT = new Await(Duration.ofMinutes(3), Duration.ofSeconds(1));
  private static final String NODE_0 = "hotpair-node-0";
  private static final String NODE_1 = "hotpair-node-1";
  private static final String MEMBERS = "member-of=hotpair";
  private static final String GATEWAYS = "app=hotpair-gateway";
  private static final String IMAGE = ".spec.containers[0].image";
  private static final String UID = ".metadata.uid";

  @TempDir private Path directory;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private Platform platform;
  private Archive archive;
  private ControlPlane controlPlane;
  private Kubelet kubelet;
  private Trader trader;

  @BeforeEach
  void startKubernetes() throws IOException {
    platform = Platform.install(directory);
    archive = platform.archive();
    opened.push(platform.network());
    controlPlane = new ControlPlane(platform);
    opened.push(controlPlane);
    controlPlane.start();
    kubelet = new Kubelet(platform, controlPlane);
    opened.push(kubelet);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(opened);
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void shouldKeepEveryOperationThroughThePagesProcedures() throws IOException {
    install();
    applyOverRollingUpdates();
    stopNothingByMistake();
    loseGateway();
    updateUntilThePause();
    stallAndRollBack();
    finishUpdate();
    skip();
    backUpAndRestore();
  }

  private void install() throws IOException {
    assertContains(refused("kubectl run careless --image=any"), "violates PodSecurity");
    run(String.join("\n", archive.commands("kubectl create secret ")));
    apply();
    run(archive.commands("docs/kubernetes/pods create").get(0));
    assertEquals(List.of(""), fields("app=hotpair-watchdog", ".spec.containers[0].env"));
    startTrader();
    assertEquals(1, trader.counts().get(0));
  }

  private void apply() throws IOException {
    run(archive.commands("kubectl apply ").get(0) + " --validate=strict --warnings-as-errors");
  }

  /** The StatefulSets of earlier releases have the default update strategy. */
  private void applyOverRollingUpdates() throws IOException {
    String strategies = "kubectl get statefulsets -o jsonpath={..updateStrategy.type}";
    List<String> before = fields(MEMBERS, UID);
    run(
        "for name in nodes watchdog; do sed /updateStrategy:/,+2d docs/kubernetes/$name.yaml"
            + " | kubectl apply -f -; done");
    assertEquals("RollingUpdate RollingUpdate", run(strategies));

    apply();

    assertEquals("OnDelete OnDelete", run(strategies));
    assertEquals(before, fields(MEMBERS, UID));
  }

  private void stopNothingByMistake() throws IOException {
    List<String> before = fields(MEMBERS, UID);
    assertContains(refused("docs/kubernetes/pods stop"), "Usage");
    assertContains(refused("docs/kubernetes/pods stop hotpair-node watchdog"), "not found");
    String gateway = fields(GATEWAYS, ".metadata.name").get(0);
    assertContains(refused("docs/kubernetes/pods replace " + gateway), "neither a node");
    assertContains(run("docs/kubernetes/pods start hotpair-node"), "no change");
    assertEquals(before, fields(MEMBERS, UID));
  }

  private void loseGateway() throws IOException {
    List<String> names = fields(GATEWAYS, ".metadata.name");
    int used = kubelet.pod(names.get(0)).output().contains("has logged in") ? 0 : 1;
    String lost = names.get(used);
    String machine = fields(GATEWAYS, ".spec.nodeName").get(1 - used);
    kubelet.pod(lost).close();
    run("kubectl cordon -l kubernetes.io/hostname!=" + machine + "; kubectl delete pod " + lost);
    await(
        "a gateway that refuses to share a machine",
        () -> fields(GATEWAYS, "..message").contains("anti-affinity"));
    assertContains(
        refused(
            "kubectl drain "
                + machine
                + " --delete-emptydir-data --timeout=5s --pod-selector="
                + GATEWAYS),
        "disruption budget");
    awaitAnswers();
    run("kubectl uncordon a b c");
    awaitHealth();
  }

  private void updateUntilThePause() throws IOException {
    run(archive.blocks("Update").get(0));
    awaitHealth();
    run("docs/kubernetes/pods replace " + NODE_0); // as a drain would
    assertEquals(List.of("hotpair:1", "hotpair:2", "hotpair:1"), fields(MEMBERS, IMAGE));
  }

  private void stallAndRollBack() throws IOException {
    String serving = fields(MEMBERS, UID).get(1);
    String script = archive.blocks("Update").get(1).replace("hotpair:2", Kubelet.BROKEN_IMAGE);
    Process update = start(script, directory.resolve("stalled.out"));
    await("the broken pod", () -> kubelet.pod(NODE_0) != null && !kubelet.pod(NODE_0).isRunning());
    awaitAnswers();
    assertContains(refused("docs/kubernetes/pods replace " + NODE_1), "was not evicted");
    assertContains(refused("docs/kubernetes/pods replace hotpair-watchdog-0"), "was not evicted");
    assertTrue(update.isAlive(), "the update waits for node 0");
    kill(update);
    run("kubectl rollout undo statefulset/hotpair-node");
    awaitAnswers();

    run(archive.blocks("If an update stalls").get(0));

    awaitHealth();
    assertEquals(serving, fields(MEMBERS, UID).get(1));
    assertEquals(List.of("hotpair:1", "hotpair:2", "hotpair:1"), fields(MEMBERS, IMAGE));
  }

  private void finishUpdate() throws IOException {
    run(archive.blocks("Update").get(1));
    awaitHealth();
    String images = run(archive.blocks("Update").get(2));
    assertEquals(5, images.lines().filter(line -> line.endsWith("hotpair:2")).count(), images);
  }

  private void skip() throws IOException {
    trader.sendNegativeQuantity();
    await(
        "both nodes to fail",
        () -> !kubelet.pod(NODE_0).isRunning() && !kubelet.pod(NODE_1).isRunning());
    String sequence = find("OPERATION_FAILED.*hotpair skip (\\d+)", kubelet.pod(NODE_0).output());

    run(
        "kubectl patch statefulset/hotpair-node -p 'spec: {template: {spec: {containers:"
            + " [{name: hotpair, startupProbe: {tcpSocket: {port: status}}}]}}}'");
    String template = "kubectl get statefulset/hotpair-node -o jsonpath={.spec.template}";
    String before = run(template);
    run(archive.blocks("Skip an operation").get(0).replace("SEQUENCE", sequence));
    assertEquals(before, run(template), "the operator's own probe is back");

    awaitHealth();
  }

  private void backUpAndRestore() throws IOException {
    String backUp = String.join("\n", archive.blocks("Back up"));
    long before = trader.answers();
    run(backUp);
    long after = trader.answers() + 1; // one operation is in flight
    awaitAnswers();
    trader.close();

    List<String> steps = archive.blocks("Restore");
    run(steps.get(0));
    String report = run(steps.get(1));
    run(
        steps
            .get(2)
            .replace("SEQUENCE", find("restored to sequence (\\d+)", report))
            .replace("RESTORE_ID", find("restore id: (\\S+)", report)));
    run(steps.get(3));

    startTrader();
    long restored = trader.counts().get(0) - 1;
    assertTrue(
        before <= restored && restored <= after, before + " <= " + restored + " <= " + after);
    run(backUp.replace("monday", "tuesday"));
  }

  private void startTrader() throws IOException {
    trader = new Trader(platform);
    opened.push(trader);
    awaitHealth();
  }

  private void awaitHealth() {
    WAIT.until(() -> "five ready pods: " + kubelet, () -> kubelet.sync() == 5);
    awaitAnswers();
  }

  private void awaitAnswers() {
    long before = trader.answers();
    await("answers", () -> trader.answers() >= before + 20);
  }

  private void await(String what, Callable<Boolean> condition) {
    WAIT.until(() -> what + ": " + kubelet, kubelet::sync, condition);
  }

  /** Returns a field of the selected pods, in the order of their names. */
  private List<String> fields(String selector, String path) {
    String command = "kubectl get pods -l " + selector + " -o 'jsonpath={.items[*]" + path + "}'";
    return List.of(controlPlane.shell(command).expect(0).split(" ", -1));
  }

  private String refused(String command) {
    return controlPlane.shell(command).expect(1);
  }

  /** Runs an operator's commands while the kubelet works, and returns their output. */
  private String run(String script) throws IOException {
    Path log = Files.createTempFile(directory, "operator-", "");
    Process shell = start(script, log);
    Supplier<String> state = () -> script + "\n" + TestFiles.text(log) + kubelet;
    WAIT.until(state::get, kubelet::sync, () -> !shell.isAlive());
    assertEquals(0, shell.exitValue(), state);
    return TestFiles.text(log);
  }

  private Process start(String script, Path log) throws IOException {
    Process shell = controlPlane.shell(script).start(log);
    opened.push(() -> kill(shell));
    return shell;
  }

  private static void kill(Process shell) {
    if (shell.isAlive()) {
      List<ProcessHandle> commands = shell.descendants().toList();
      shell.destroyForcibly().onExit().join();
      commands.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static String find(String regex, String text) {
    Matcher matcher = Pattern.compile(regex).matcher(text);
    assertTrue(matcher.find(), text);
    return matcher.group(1);
  }
}
