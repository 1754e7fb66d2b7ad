package com.example.embedding;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.engine.watchdog.Watchdog;
import java.time.Duration;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An application that embeds Hotpair. Its argument selects what it runs. */
public final class Application implements ReplicatedService {
  private static final int OPERATIONS = 100;

  private long count;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    answer.putLong(0, ++count);
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    frame.putLong(0, count);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> count = buffer.getLong(offset));
  }

  public static void main(String[] arguments) throws InterruptedException {
    try {
      switch (arguments[0]) {
        case "node" -> node(0).close();
        case "watchdog" -> watchdog().close();
        case "client" -> ClientDriver.launch(Settings.defaults(), System.out::println).close();
        case "sender" -> sendOnce();
        case "cluster" -> serve();
        default -> failOver();
      }
    } catch (RuntimeException e) {
      System.out.println(e.getMessage());
      System.exit(1);
    }
  }

  private static Watchdog watchdog() {
    return Watchdog.launch(
        Settings.defaults().with(Setting.DIR, "watchdog").with(Setting.REGISTER_CREATE, true));
  }

  private static Replica node(int id) {
    Settings own = Settings.defaults().with(Setting.DIR, "node-" + id).with(Setting.NODE_ID, id);
    return Replica.launch(new ReplicaContext().settings(own).serviceFactory(Application::new));
  }

  private static void serve() throws InterruptedException {
    watchdog();
    awaitRedundancy(node(0), node(1));
    System.out.println("redundant");
    Thread.currentThread().join(); // until it is killed
  }

  private static void awaitRedundancy(Replica one, Replica other) throws InterruptedException {
    while (!one.status().isRedundant() || !other.status().isRedundant()) {
      Thread.sleep(10);
    }
  }

  private static void sendOnce() {
    try (AsyncClient client = AsyncClient.connect(Settings.defaults())) {
      System.out.println("counted " + send(client));
    }
  }

  private static void failOver() throws InterruptedException {
    Watchdog watchdog = watchdog();
    Replica[] nodes = {node(0), node(1)};
    awaitRedundancy(nodes[0], nodes[1]);
    int primary = nodes[0].status().view().primaryId();
    try (AsyncClient client = AsyncClient.connect(Settings.defaults())) {
      send(client);
      nodes[primary].close();
      System.out.println("counted " + send(client));
    }
    nodes[1 - primary].close();
    watchdog.close();
  }

  private static long send(AsyncClient client) {
    long answer = 0;
    for (int i = 0; i < OPERATIONS; i++) {
      answer = client.submit(new byte[1], Duration.ofSeconds(30)).join().buffer().getLong(0);
    }
    return answer;
  }
}
