package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.ProcessPair;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.testing.Await;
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
class FewFilesIT implements Testbed {
  /** The limit of open files. It exceeds what a node needs for itself and for refusing clients. */
  private static final int FILES = 520;

  private static final int MORE_THAN_FIT = 100;
  private static final long OPEN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(60);

  @TempDir private Path directory;
  private ProcessPair pair;
  private final List<HotpairClient> clients = new ArrayList<>();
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
    pair =
        new ProcessPair(
            directory,
            Settings.defaults().with(Setting.WARM_UP, "failover").with(Setting.SERVICE, "kv"),
            this);
    pair.startAll();
  }

  @Override
  public List<String> prefix(String process) {
    return List.of("sh", "-c", "ulimit -n " + FILES + " && exec \"$@\"", process);
  }

  @AfterEach
  void endAll() throws InterruptedException {
    CloseHelper.closeAll(clients);
    pair.close();
  }

  private HotpairClient connect() {

    HotpairClient client =
        HotpairClient.connect(
            new ClientContext().settings(pair.settings()).listener(new Counted()));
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
    pair.fleet().requireAlive();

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
