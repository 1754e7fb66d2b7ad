package io.hotpair.kubernetes;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the page's kubectl commands against a real API server and its controllers, on the loopback
 * interface of a new network namespace. No container runs, so the test reports the pods as ready.
 */
class ApiServerIT {
  private static final Await WAIT = Await.COMMANDS.within(Duration.ofMinutes(3));

  private static final String CONFIGURE =
      """
      openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=test \
        -addext subjectAltName=IP:127.0.0.1
      echo token,admin,1,system:masters >tokens
      kubectl config set-cluster test --server=https://127.0.0.1:6443 --certificate-authority=tls.crt
      kubectl config set-credentials admin --token=token
      kubectl config set-context test --cluster=test --user=admin --namespace=exchange
      kubectl config use-context test
      """;

  private static final String API_SERVER =
      """
      exec kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 \
        --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --token-auth-file=tokens \
        --tls-cert-file=tls.crt --tls-private-key-file=tls.key --service-account-issuer=test \
        --service-account-key-file=tls.key --service-account-signing-key-file=tls.key \
        --service-cluster-ip-range=10.88.0.0/24
      """;

  private static final String CONTROLLERS =
      """
      exec kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 \
        --controllers=statefulset,deployment,replicaset,serviceaccount,disruption
      """;

  private static final String REPORT_READY =
      """
      kubectl patch $(kubectl get pods -o name) --subresource=status -p '{"status": {"phase": "Running",
        "conditions": [{"type": "Ready", "status": "True"}]}}'
      """;

  @TempDir private Path directory;
  private Archive archive;
  private PodNetwork.Port host;

  @Test
  void shouldInstallAndUpdateUnderStrictValidationAndRestrictedPodSecurity() throws IOException {
    assumeTrue(Program.succeeds("unshare", "-nm", "ip", "link"), "needs root and iproute2");
    for (String name :
        List.of("kube-apiserver", "kube-controller-manager", "kubectl", "etcd", "openssl")) {
      assumeTrue(Program.succeeds("sh", "-c", "command -v " + name), "needs " + name);
    }
    archive = Archive.unpack(directory);
    archive.createSecrets();
    try (PodNetwork network = new PodNetwork(directory.resolve("hosts"));
        Processes processes = new Processes(directory)) {
      host = network.attach();
      startControlPlane(processes);
      assertContains(shell("kubectl run careless --image=any").expect(1), "violates PodSecurity");

      for (String command : archive.commands("kubectl ")) {
        run(command, processes);
      }

      awaitOutput(
          "kubectl get pods -o jsonpath={.items[*].spec.containers[0].image}",
          "hotpair:2 hotpair:2 hotpair:2 hotpair:2");
      awaitOutput(
          "kubectl get pdb hotpair -o jsonpath={.status.disruptionsAllowed}/{.status.expectedPods}",
          "1/3");
    }
  }

  private void startControlPlane(Processes processes) throws IOException {
    shell(CONFIGURE).expect(0);
    processes.start("etcd", shell("exec etcd --unsafe-no-fsync"));
    processes.start("api-server", shell(API_SERVER));
    awaitSuccess("kubectl get --raw /readyz", processes);
    processes.start("controllers", shell(CONTROLLERS));
    shell("kubectl create namespace exchange").expect(0);
    for (String mode : List.of("enforce", "warn")) {
      shell("kubectl label namespace exchange pod-security.kubernetes.io/" + mode + "=restricted")
          .expect(0);
    }
    awaitSuccess("kubectl get serviceaccount default", processes);
  }

  private void run(String command, Processes processes) throws IOException {
    if (command.startsWith("kubectl apply")) {
      assertFalse(shell(command + " --validate=strict").expect(0).contains("PodSecurity"));
      // Both nodes exist before either is ready.
      awaitSuccess("kubectl get pods hotpair-node-0 hotpair-node-1 hotpair-watchdog-0", processes);
      return;
    }
    Process kubectl = processes.start("kubectl", shell("exec " + command));
    WAIT.until(() -> command, shell(REPORT_READY)::run, () -> !kubectl.isAlive());
    assertEquals(0, kubectl.exitValue(), () -> processes.output("kubectl"));
    processes.kill("kubectl");
  }

  private void awaitSuccess(String command, Processes processes) {
    WAIT.until(() -> command, processes::assertAlive, () -> shell(command).run().exitCode() == 0);
  }

  private void awaitOutput(String command, String expected) {
    WAIT.state(
        () -> {
          shell(REPORT_READY).run();
          return shell(command).expect(0);
        },
        expected::equals);
  }

  private Program shell(String script) {
    return Program.of(host.enter(), "sh", "-ec", script)
        .in(archive.home())
        .env("HOME", directory)
        .env("KUBECONFIG", archive.home().resolve("kubeconfig"));
  }
}
