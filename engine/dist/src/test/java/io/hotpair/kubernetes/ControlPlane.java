package io.hotpair.kubernetes;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A real API server, scheduler and controllers, on the loopback interface of a new namespace. */
final class ControlPlane implements AutoCloseable {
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
        --service-cluster-ip-range=10.88.0.0/24 --disable-admission-plugins=TaintNodesByCondition
      """;

  private static final String CONTROLLERS =
      """
      exec kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 \
        --controllers=statefulset,deployment,replicaset,serviceaccount,disruption,persistentvolume-binder
      """;

  private static final String SCHEDULER =
      "exec kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0";

  private static final String POPULATE =
      """
      kubectl create namespace exchange
      kubectl label namespace exchange pod-security.kubernetes.io/{enforce,warn}=restricted
      for name in a b c; do kubectl create -f - <<END
      apiVersion: v1
      kind: Node
      metadata: {name: $name, labels: {kubernetes.io/hostname: $name}}
      status: {capacity: {cpu: 4, memory: 8Gi, pods: 10}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $name}
      spec:
        capacity: {storage: 50Gi}
        accessModes: [ReadWriteOncePod]
        csi: {driver: test, volumeHandle: $name}
      END
      done
      """;

  /** Pins the kubeconfig. There is no real kubelet, so exec enters the pod's namespaces itself. */
  private static final String KUBECTL =
      """
      #!/bin/bash -e
      [ "$1" = exec ] || PATH=${PATH#*:} exec kubectl --kubeconfig="$KUBECONFIG" "$@"
      if [ "$2" = -i ]; then shift; else exec </dev/null; fi
      [ "$3" = -- ]
      mapfile -t enter <"$HOME/$2.enter"
      exec "${enter[@]}" "${@:4}"
      """;

  private final Platform platform;
  private final Processes processes;
  private final PodNetwork.Port host;
  private final Path bin;

  ControlPlane(Platform platform) {
    this.platform = platform;
    processes = new Processes(platform.directory());
    host = platform.network().attach();
    bin = platform.directory().resolve("bin");
  }

  /** Starts a cluster with three machines and three volumes. */
  void start() throws IOException {
    for (String name :
        List.of(
            "kube-apiserver",
            "kube-controller-manager",
            "kube-scheduler",
            "kubectl",
            "etcd",
            "openssl")) {
      assumeTrue(Program.succeeds("sh", "-c", "command -v " + name), "needs " + name);
    }
    Path kubectl = Files.writeString(Files.createDirectory(bin).resolve("kubectl"), KUBECTL);
    assertTrue(kubectl.toFile().setExecutable(true));
    shell(CONFIGURE).expect(0);
    processes.start("etcd", shell("exec etcd --unsafe-no-fsync"));
    processes.start("api-server", shell(API_SERVER));
    awaitSuccess("kubectl get --raw /readyz");
    processes.start("controllers", shell(CONTROLLERS));
    processes.start("scheduler", shell(SCHEDULER));
    shell(POPULATE).expect(0);
    awaitSuccess("kubectl get serviceaccount default");
  }

  private void awaitSuccess(String command) {
    Await.COMMANDS.until(
        () -> command, processes::assertAlive, () -> shell(command).run().exitCode() == 0);
  }

  void allowExec(String name, Pod pod) throws IOException {
    Files.write(platform.directory().resolve(name + ".enter"), pod.enter());
  }

  /** Returns an operator's shell in the unpacked archive. */
  Program shell(String script) {
    Path home = platform.archive().home();
    return Program.of(host.enter(), "bash", "-o", "pipefail", "-ec", script)
        .in(home)
        .env("PATH", bin + ":" + System.getenv("PATH"))
        .env("HOME", platform.directory())
        .env("KUBECONFIG", home.resolve("kubeconfig"));
  }

  @Override
  public void close() {
    processes.close();
  }
}
