package io.hotpair.kubernetes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Does a kubelet's work for one pod of a manifest. Each start is on a new machine. */
final class Pod implements AutoCloseable {
  private static final Path CONTAINER =
      TestFiles.HOME.resolve("engine/dist/src/test/resources/io/hotpair/kubernetes/container.sh");

  /** Saves processor time, and changes no behavior under test. */
  private static final List<String> FRUGAL =
      List.of("HOTPAIR_WARM_UP=off", "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1");

  private final Platform platform;
  private final JsonNode spec;
  private final JsonNode container;
  private final String name;
  private final String host;
  private final List<Object> mounts = new ArrayList<>();
  private final List<Path> memories = new ArrayList<>();
  private final Map<String, String> added = new TreeMap<>();
  private PodNetwork.Port port;
  private Path machine;
  private Process process;

  /** The host is the pod's DNS name, or that of the service in front of a deployment. */
  Pod(Platform platform, JsonNode spec, String name, String host) {
    this.platform = platform;
    this.spec = spec;
    this.name = name;
    this.host = host;
    container = spec.at("/containers/0");
  }

  static Pod of(Platform platform, JsonNode workload, int ordinal) {
    String name = Archive.nameOf(workload) + "-" + ordinal;
    JsonNode service = workload.at("/spec/serviceName");
    String host =
        service.isMissingNode() ? Archive.nameOf(workload) : name + "." + service.asString();
    return new Pod(platform, workload.at("/spec/template/spec"), name, host);
  }

  /** Gives the pod a new address, boot id and empty directories. Its name keeps the old address. */
  void schedule() throws IOException {
    port = platform.network().attach();
    machine = Files.createTempDirectory(platform.directory(), name + "-");
    Path bootId = Files.writeString(machine.resolve("boot"), UUID.randomUUID().toString());
    mounts.clear();
    mounts.addAll(List.of("ro", "/usr", "/usr", "ro", Image.JDK, Image.JDK));
    mounts.addAll(List.of("ro", bootId, "/proc/sys/kernel/random/boot_id"));
    for (JsonNode mount : container.get("volumeMounts")) {
      String target = mount.get("mountPath").asString();
      JsonNode volume = named(spec.get("volumes"), mount.get("name").asString());
      boolean isClaim = volume.isMissingNode() || volume.has("persistentVolumeClaim");
      Path source = isClaim ? claim() : machine.resolve(mount.get("name").asString());
      fill(Files.createDirectories(source), volume);
      Program.of("chgrp", "-R", security("fsGroup"), source).expect(0);
      Program.of("chmod", "2770", source).expect(0);
      Files.createDirectories(Path.of(platform.image().root() + target));
      boolean isReadOnly = volume.has("secret") || volume.has("configMap");
      mounts.addAll(List.of(isReadOnly ? "ro" : "rw", source, target));
    }
  }

  /** Returns the persistent volume. */
  Path claim() {
    return platform.directory().resolve("data-" + name);
  }

  /** Returns the variables that later starts get beside the manifest's, as with kubectl set env. */
  Map<String, String> addedVariables() {
    return added;
  }

  private void fill(Path directory, JsonNode volume) throws IOException {
    Archive archive = platform.archive();
    if (volume.has("configMap")) {
      JsonNode files = archive.object("configmap/" + volume.at("/configMap/name").asString());
      for (Map.Entry<String, JsonNode> file : files.get("data").properties()) {
        Files.writeString(directory.resolve(file.getKey()), file.getValue().asString());
      }
    } else if (volume.has("secret")) {
      String prefix =
          "kubectl create secret generic "
              + volume.at("/secret/secretName").asString()
              + " --from-file=";
      String file = archive.commands(prefix).get(0).substring(prefix.length());
      String mode = Integer.toOctalString(volume.at("/secret/defaultMode").asInt());
      Program.of("install", "-m", mode, archive.home().resolve(file), directory).expect(0);
    } else if (volume.at("/emptyDir/medium").asString().equals("Memory")) {
      String size = volume.at("/emptyDir/sizeLimit").asString().replace("i", "");
      Program.of("mount", "-t", "tmpfs", "-o", "size=" + size, "memory", directory).expect(0);
      memories.add(directory);
    }
  }

  private static JsonNode named(JsonNode list, String name) {
    return list.valueStream()
        .filter(each -> each.get("name").asString().equals(name))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  private String security(String field) {
    return spec.get("securityContext").get(field).asString();
  }

  private Map<String, String> variables() {
    Map<String, String> variables = new TreeMap<>(added);
    for (JsonNode each : container.path("env")) {
      boolean isAddress =
          each.at("/valueFrom/fieldRef/fieldPath").asString().equals("status.podIP");
      variables.put(
          each.get("name").asString(), isAddress ? address() : each.get("value").asString());
    }
    return variables;
  }

  /** Returns a container of this pod, in which the command has the process id 1. */
  Program container(Object... command) {
    return Program.of(
        port.enter(),
        List.of("unshare", "--mount", "--pid", "--uts", "--fork", "--kill-child"),
        List.of("bash", CONTAINER, platform.image().root(), name, mounts, "--"),
        asUser(),
        command);
  }

  /** Returns the words that run a further command in the running container. */
  List<String> enter() {
    long pid =
        Await.PROCESSES
            .state(() -> process.children().findAny(), Optional::isPresent)
            .orElseThrow()
            .pid();
    Path root = Path.of("/proc/" + pid + "/root");
    Await.PROCESSES.until(this::toString, () -> Files.isSameFile(root, platform.image().root()));
    return Program.of("nsenter", "-t", pid, "-m", "-u", "-n", "-p", "-r", "-w", asUser())
        .builder()
        .command();
  }

  private List<Object> asUser() {
    return List.of(
        List.of("setpriv", "--reuid", security("runAsUser"), "--regid", security("runAsGroup")),
        List.of("--groups", security("fsGroup"), "--no-new-privs", "--pdeathsig", "KILL"),
        List.of("env", "-i", platform.image().environment(), FRUGAL),
        variables().entrySet().stream().map(Object::toString).toList());
  }

  Program hotpair(Object... arguments) {
    return container(platform.image().entrypoint(), arguments);
  }

  /** Starts the manifest's container. */
  void start() throws IOException {
    List<String> arguments = new ArrayList<>();
    container.get("args").forEach(each -> arguments.add(each.asString()));
    variables()
        .forEach((key, value) -> arguments.replaceAll(a -> a.replace("$(" + key + ")", value)));
    List<String> command = container.path("command").valueStream().map(JsonNode::asText).toList();
    start(command.isEmpty() ? hotpair(arguments) : container(command, arguments));
  }

  void start(Program program) throws IOException {
    process = program.start(machine.resolve("container.out"));
  }

  void publish() throws IOException {
    platform.network().publish(host, port);
  }

  String address() {
    return port.address();
  }

  String output() {
    return TestFiles.text(machine.resolve("container.out"));
  }

  boolean isRunning() {
    return process.isAlive();
  }

  void assertRunning() {
    assertTrue(process.isAlive(), this::toString);
  }

  boolean isLive() {
    assertRunning();
    return passes("livenessProbe");
  }

  boolean isReady() {
    return passes("readinessProbe");
  }

  private boolean passes(String probe) {
    JsonNode request = container.get(probe).get("httpGet");
    return get(request.get("port").asString(), request.get("path").asString()).run().exitCode()
        == 0;
  }

  Program get(String portName, String path) {
    int number = named(container.get("ports"), portName).get("containerPort").asInt();
    String url = "http://" + address() + ":" + number + path;
    return Program.of(port.enter(), "curl", "-fsS", "--noproxy", "*", "-m", 30, url);
  }

  /** Sends SIGTERM to the container's first process. */
  void terminate() {
    process.children().forEach(ProcessHandle::destroy);
  }

  /** Waits until the container has ended, removes the pod, and returns the exit code. */
  int awaitExit() {
    Await.THREADS.until(() -> "the end of " + this, () -> !process.isAlive());
    close();
    platform.network().detach(port);
    return process.exitValue();
  }

  /** Kills the container. */
  @Override
  public void close() {
    if (process != null) {
      process.children().forEach(ProcessHandle::destroyForcibly);
      process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join().destroyForcibly();
    }
    memories.forEach(memory -> Program.of("umount", "--lazy", memory).expect(0));
    memories.clear();
  }

  @Override
  public String toString() {
    return name + ": " + output();
  }
}
