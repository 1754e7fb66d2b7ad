package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects clients to real nodes until the nodes approach their limit of open files. */
class FewFilesIT {
  /** The limit of open files. It exceeds what a node needs for itself and for refusing clients. */
  private static final int FILES = 520;

  private static final int MORE_THAN_FIT = 100;
  private static final long OPEN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(60);

  @TempDir private Path directory;
  private Processes processes;
  private final List<HotpairClient> clients = new ArrayList<>();
  private final int portBase = FreePorts.findBase();
  private long answers;

  private final class Counted implements AnswerListener {
    @Override
    public void onAnswer(
        long number, long sequence, int nodeId, DirectBuffer answer, int offset, int length) {
      answers++;
    }

    @Override
    public void onSessionLost(String reason) {
      // awaitOpen reports the reason.
    }
  }

  @BeforeEach
  void startPair() throws IOException {
    processes = new Processes(directory);
    start("watchdog", "watchdog", "--create");
    start("node-0", "node", "--set=hotpair.node.id=0");
    start("node-1", "node", "--set=hotpair.node.id=1");
  }

  private void start(String name, String... arguments) throws IOException {
    processes.start(
        name,
        Program.of(
            List.of("sh", "-c", "ulimit -n " + FILES + " && exec \"$@\"", name),
            CommandRun.launcher(),
            arguments,
            "--set=hotpair.service=kv",
            "--set=hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US,
            "--set=hotpair.port.base=" + portBase,
            "--set=hotpair.dir=" + directory.resolve(name)));
  }

  @AfterEach
  void endAll() throws InterruptedException {
    CloseHelper.closeAll(clients);
    processes.close();
  }

  private HotpairClient connect() {
    Settings settings = Settings.defaults().with(Setting.PORT_BASE, portBase);
    HotpairClient client =
        HotpairClient.connect(new ClientContext().settings(settings).listener(new Counted()));
    clients.add(client);
    client.awaitOpen(OPEN_TIMEOUT_MS);
    clients.forEach(HotpairClient::poll); // Keep the other sessions alive.
    return client;
  }

  @Test
  void shouldRefuseTheNextOneWithTheReasonAndServeTheOthers() {
    HotpairClient first = connect();
    IllegalStateException refused =
        assertThrows(
            IllegalStateException.class,
            () -> {
              for (int i = 0; i < MORE_THAN_FIT; i++) {
                connect();
              }
            });
    assertTrue(refused.getMessage().contains("LimitNOFILE"), refused.getMessage());
    assertTrue(clients.size() > 3, clients.size() + " clients found room");

    assertTrue(first.offer(new UnsafeBuffer(new byte[] {1, 2, 3}), 0, 3) > 0);
    Await.PROCESSES.until(() -> "the first client's answer", first::poll, () -> answers > 0);
    processes.assertAlive();

    CloseHelper.closeAll(clients.subList(1, clients.size()));
    clients.subList(1, clients.size()).clear();
    Await.PROCESSES.until(() -> "room for another client", first::poll, this::isRoomAgain);
  }

  private boolean isRoomAgain() {
    try {
      connect();
      return true;
    } catch (IllegalStateException e) {
      assertTrue(e.getMessage().contains("LimitNOFILE"), e.getMessage());
      clients.remove(clients.size() - 1).close();
      return false;
    }
  }
}
