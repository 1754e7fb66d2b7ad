package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.internal.operator.OperatorRequests;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.watchdog.SystemWatchdog;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs two linked components on two simulated hosts, in one process. */
@Tag("slow")
class LinkedComponentsTest {
  private static final int OPERATIONS = 3_000;
  private static final String NEW_CLUSTER = "is a new cluster that does not continue it";

  @TempDir private Path directory;
  private SystemSettings system;
  private long value;

  /** The resources of one host. They are closed in reverse order. */
  private final class Host implements AutoCloseable {
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    Host(String name) {
      ReplicaHost host = ReplicaHost.launch(system.common(), 2);
      resources.push(host);
      launch(host, new PublishingService(), system.replica("crier", name), false);
      launch(host, new CountingService(), system.replica("counter", name), true);
    }

    private void launch(
        ReplicaHost host, ReplicatedService service, Settings settings, boolean isLinked) {
      ReplicaContext context = new ReplicaContext().settings(settings).service(service).host(host);
      if (isLinked) {
        context.link("crier", PublishingService.STREAM, system.component("crier"));
      }
      resources.push(Replica.launch(context));
    }

    @Override
    public void close() {
      while (!resources.isEmpty()) {
        CloseHelper.close(resources.pop());
      }
    }
  }

  private void load(int portBase) throws IOException {
    String text =
        """
        system.hosts = a=127.0.0.1, b=127.0.0.1
        system.components = crier, counter
        system.link = crier.cries -> counter
        system.return.after.s = 1
        component.crier.replicas = a, b
        component.counter.replicas = a, b
        hotpair.idle = wait
        hotpair.register.create = true
        """;
    Path file = Files.writeString(directory.resolve("system.properties"), text);
    system =
        SystemSettings.load(file)
            .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
            .with(Setting.PORT_BASE, portBase)
            .with(Setting.DIR, directory.resolve("data"));
  }

  private HotpairClient connect(String component, AnswerListener listener) {
    HotpairClient client =
        HotpairClient.connect(
            new ClientContext().settings(system.component(component)).listener(listener));
    client.awaitOpen(20_000);
    return client;
  }

  private void cry(HotpairClient client) {
    UnsafeBuffer operation = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    for (int i = 0; i < OPERATIONS; i++) {
      operation.putLong(Long.BYTES, ++value);
      await("room", client::poll, () -> client.offer(operation, 0, operation.capacity()) > 0);
    }
    await("all is answered", client::poll, () -> client.unanswered() == 0);
  }

  private static void awaitCount(HotpairClient client, AnswerCounter answer, long expected) {
    UnsafeBuffer question = new UnsafeBuffer(new byte[1]);
    await(
        "the count is " + expected,
        () -> {
          if (client.unanswered() == 0) {
            client.offer(question, 0, 1);
          }
          client.poll();
          return answer.last() == expected || answer.last() < 0;
        });
    assertEquals(expected, answer.last());
  }

  @Test
  void shouldFeedOneComponentExactlyOnceThroughTheDeathOfAHost() throws IOException {
    load(PortSearch.findBase(2).orElseThrow());
    AnswerCounter counted = new AnswerCounter();
    try (SystemWatchdog watchdog = SystemWatchdog.launch(system);
        Host first = new Host("a");
        Host second = new Host("b");
        HotpairClient crier = connect("crier", new AnswerCounter());
        HotpairClient counter = connect("counter", counted)) {
      cry(crier);
      awaitCount(counter, counted, OPERATIONS);
      await("all are whole", () -> isWhole(watchdog));
      assertEquals(List.of("crier", "counter"), carriedBy(watchdog));

      first.close();
      cry(crier);
      awaitCount(counter, counted, 2 * OPERATIONS);

      try (Host again = new Host("a")) {
        await("all are whole again", () -> isWhole(watchdog));
        // This is what the operator's command on the watchdog's host does.
        Path ofWatchdog = Path.of(system.common().get(Setting.DIR)).resolve("watchdog");
        String answer = OperatorRequests.ofDrains(ofWatchdog).ask("drained", "b", 20);
        assertTrue(answer.startsWith("drained: no primary is on host b"), answer);
        assertEquals(List.of(), watchdog.primariesOn("b"));
        cry(crier);
        awaitCount(counter, counted, 3 * OPERATIONS);
        watchdog.endDrain("b");
        watchdog.component("crier").move(1).join();
        assertTrue(again.resources.size() > 1);
      }
      assertEquals(3, second.resources.size());
    }
  }

  @Test
  @SuppressWarnings("try") // the processes only have to run
  void shouldStopIfTheSourceIsRecreated() throws IOException {
    load(PortSearch.findBase(2).orElseThrow());
    AnswerCounter counted = new AnswerCounter();
    try (Watchdog watchdog = Watchdog.launch(single("counter", "target-watchdog"))) {
      try (Replica target = launchTarget();
          HotpairClient counter = connect("counter", counted)) {
        withSource("old", () -> awaitCount(counter, counted, OPERATIONS));
        withSource("new", () -> awaitNotice(target, NEW_CLUSTER));
      }
      try (Replica target = launchTarget()) {
        withSource("newer", () -> awaitNotice(target, NEW_CLUSTER));
      }
    }
  }

  private Settings single(String component, String name) {
    return system
        .replica(component, "a")
        .with(Setting.NODES, "0=127.0.0.1")
        .with(Setting.DIR, directory.resolve(name));
  }

  private Replica launchTarget() {
    return Replica.launch(
        new ReplicaContext()
            .settings(single("counter", "target"))
            .service(new CountingService())
            .link("crier", PublishingService.STREAM, system.component("crier")));
  }

  @SuppressWarnings("try") // the processes only have to run
  private void withSource(String name, Runnable check) {
    ReplicaContext context =
        new ReplicaContext().settings(single("crier", name)).service(new PublishingService());
    try (Watchdog watchdog = Watchdog.launch(single("crier", name + "-watchdog"));
        Replica source = Replica.launch(context);
        HotpairClient crier = connect("crier", new AnswerCounter())) {
      cry(crier);
      check.run();
    }
  }

  private static void awaitNotice(Replica replica, String text) {
    await(text, () -> replica.status().notices().toString().contains(text));
  }

  private static boolean isWhole(SystemWatchdog watchdog) {
    return watchdog.component("crier").view().members().size() == 2
        && watchdog.component("counter").view().members().size() == 2;
  }

  private static List<String> carriedBy(SystemWatchdog watchdog) {
    // Both components prefer host a. Their primaries start there or move there later.
    await("host a carries both", () -> watchdog.primariesOn("a").size() == 2);
    return watchdog.primariesOn("a");
  }
}
