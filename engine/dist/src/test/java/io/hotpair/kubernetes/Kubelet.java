package io.hotpair.kubernetes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs the pods that the scheduler has placed, and reports their readiness. A container that exits
 * stays down, as between the attempts of a crash loop. All image tags have the same content.
 */
final class Kubelet implements AutoCloseable {
  /** A container with this image fails at once. */
  static final String BROKEN_IMAGE = "hotpair:broken";

  private final Platform platform;
  private final ControlPlane controlPlane;
  private final Map<String, Pod> pods = new TreeMap<>();

  Kubelet(Platform platform, ControlPlane controlPlane) {
    this.platform = platform;
    this.controlPlane = controlPlane;
  }

  Pod pod(String name) {
    return pods.get(name);
  }

  /** Does one round of work, and returns the number of ready pods. */
  int sync() throws IOException {
    int ready = 0;
    for (JsonNode object : new ObjectMapper().readTree(kubectl("get pods -o json")).get("items")) {
      String name = Archive.nameOf(object);
      if (object.get("metadata").has("deletionTimestamp")) {
        remove(name);
      } else if (pods.containsKey(name)) {
        ready += probe(name, object) ? 1 : 0;
      } else if (object.get("spec").has("nodeName")) {
        start(name, object);
      }
    }
    return ready;
  }

  private void start(String name, JsonNode object) throws IOException {
    JsonNode spec = object.get("spec");
    boolean hasOwnName = spec.has("subdomain");
    String host =
        hasOwnName
            ? name + "." + spec.get("subdomain").asString()
            : object.at("/metadata/labels/app").asString();
    Pod pod = new Pod(platform, spec, name, host);
    pods.put(name, pod);
    pod.schedule();
    if (hasOwnName) {
      pod.publish();
    }
    if (spec.at("/containers/0/image").asString().equals(BROKEN_IMAGE)) {
      pod.start(pod.container("false"));
    } else {
      pod.start();
      controlPlane.allowExec(name, pod);
    }
    report(name, false);
  }

  private boolean probe(String name, JsonNode object) throws IOException {
    boolean wasReady =
        object
            .at("/status/conditions")
            .valueStream()
            .anyMatch(each ->
                each.get("type").asString().equals("Ready")
                    && each.get("status").asString().equals("True"));
    boolean isReady = pod(name).isReady();
    if (isReady != wasReady) {
      report(name, isReady);
    }
    if (isReady) {
      pod(name).publish(); // the gateways' service leads to a ready pod
    }
    return isReady;
  }

  private void report(String name, boolean isReady) {
    String condition = "{type: Ready, status: \"" + (isReady ? "True" : "False") + "\"}";
    String patch = "status: {phase: Running, conditions: [" + condition + "]}";
    kubectl("patch pod " + name + " --subresource=status -p '" + patch + "'");
  }

  private void remove(String name) {
    Pod pod = pod(name);
    if (pod != null) {
      boolean wasReady = pod.isReady();
      pod.terminate();
      int exitCode = pod.awaitExit();
      assertTrue(exitCode == 0 || !wasReady, pod::toString);
      pods.remove(name);
    }
    kubectl("delete pod " + name + " --force --wait=false --ignore-not-found");
  }

  private String kubectl(String arguments) {
    return controlPlane.shell("kubectl " + arguments).expect(0);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(pods.values());
  }

  @Override
  public String toString() {
    return kubectl("get pods -o wide") + pods.values();
  }
}
