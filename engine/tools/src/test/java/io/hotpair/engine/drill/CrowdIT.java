package io.hotpair.engine.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.harness.Site;
import io.hotpair.engine.harness.Testbed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * As many sessions and followers at once as docs/promises.md names, on nodes with the shared memory
 * that docs/deploy.md names; without root that has no limit.
 */
@Timeout(900)
class CrowdIT implements AnswerListener, OutputListener, Testbed {
  private static final int MOST = 1_024;
  private static final long SHARED_MEMORY_BYTES = 5L << 30;

  /** So many come at a time. */
  private static final int GROUP = 64;

  /** Between two rounds through all of them: their driver and the nodes need the cores. */
  private static final long PAUSE_NS = 20_000_000;

  @TempDir private Path directory;
  private final List<TmpfsDisk> sharedMemories = new ArrayList<>();
  private final List<HotpairClient> clients = new ArrayList<>();
  private final List<StreamFollower> followers = new ArrayList<>();
  private final List<String> refusals = new ArrayList<>();
  private final OperationSource orders = FlowSources.generatedOrders(1, 3 * MOST);
  private final UnsafeBuffer order = new UnsafeBuffer(new byte[orders.longest()]);
  private ProcessPair pair;
  private ClientDriver driver;
  private long answered;
  private long trades;

  @Override
  public Settings adapt(String process, Settings settings) {
    return settings.with(Setting.AERON_DIR, directory.resolve("shm-" + process));
  }

  /** With C2, which the processes of other tests do without. */
  @Override
  public List<String> prefix(String process) {
    return List.of("env", "_JAVA_OPTIONS=-XX:TieredStopAtLevel=4");
  }

  @AfterEach
  void endAll() throws InterruptedException {
    pair.close();
    CloseHelper.quietCloseAll(clients);
    CloseHelper.quietCloseAll(followers);
    CloseHelper.quietCloseAll(driver, orders);
    sharedMemories.forEach(TmpfsDisk::close);
  }

  @Test
  void shouldServeAllRefuseTheNextAndHaveARestartedNodeBackAmongThem() throws IOException {
    startPair();
    while (clients.size() < MOST) {
      for (int i = 0; i < GROUP; i++) {
        addClientAndFollower();
      }
      await(clients.size() + " of each are served", this::areAllServed);
    }
    tradeInEachSession();
    assertEquals(List.of(), refusals);

    addClientAndFollower();
    await("the next of each is refused", () -> refusals.size() == 2);
    assertEquals(
        List.of(
            "the nodes have as many followers as they can (1024): close some",
            "the nodes have as many sessions as they can: close some"),
        refusals.stream().sorted().toList());
    clients.remove(MOST).close();
    followers.remove(MOST).close();
    refusals.clear();

    String first = killPrimary();
    tradeInEachSession();
    pair.fleet().start(first);
    killPrimary(); // the one that came back is to serve them all
    tradeInEachSession();

    assertEquals(List.of(), refusals);
    assertEquals(3 * MOST, answered);
    assertEquals(MOST * followers.get(0).number(), trades);
  }

  private void startPair() throws IOException {
    Settings settings =
        Settings.defaults()
            .with(Setting.PATIENCE_FLOOR_US, 3_000_000)
            .with(Setting.PROGRESS_TIMEOUT_MS, 5_000);
    pair = new ProcessPair(directory.resolve("pair"), settings, this);
    for (String process : pair.site().processes()) {
      TmpfsDisk.mount(directory.resolve("shm-" + process), SHARED_MEMORY_BYTES)
          .ifPresent(sharedMemories::add);
    }
    pair.startAll();
    driver = ClientDriver.launch(pair.settings(), Throwable::printStackTrace);
  }

  private void addClientAndFollower() {
    Settings settings = pair.settings();
    clients.add(
        HotpairClient.connect(
            new ClientContext().settings(settings).driver(driver).listener(this)));
    followers.add(
        StreamFollower.follow(
            new FollowerContext()
                .settings(settings)
                .driver(driver)
                .streamName("trades")
                .listener(this)));
    if (clients.size() % 8 == 0) {
      pollAll();
    }
  }

  private boolean areAllServed() {
    assertEquals(List.of(), refusals);
    return clients.stream().allMatch(HotpairClient::isOpen)
        && followers.stream().allMatch(StreamFollower::isConnected);
  }

  private String killPrimary() throws IOException {
    await("both are hot", pair.observer()::isWhole);
    int nodeId = pair.observer().primary();
    pair.fleet().process(Site.nameOf(nodeId)).kill();
    pair.observer().onGone(nodeId, System.nanoTime());
    return Site.nameOf(nodeId);
  }

  private void tradeInEachSession() throws IOException {
    long before = followers.get(0).number();
    for (int from = 0; from < MOST; from += GROUP) {
      List<HotpairClient> group = clients.subList(from, from + GROUP);
      for (HotpairClient client : group) {
        int length = orders.next(order, 0);
        pair.await("an order is taken", () -> client.offer(order, 0, length) > 0, this::pollAll);
      }
      await("they are answered", () -> group.stream().allMatch(each -> each.unanswered() == 0));
    }
    await(
        "all have the same new trades",
        () -> {
          long last = followers.get(0).number();
          return last > before && followers.stream().allMatch(each -> each.number() == last);
        });
  }

  private void await(String what, ProcessPair.Check check) throws IOException {
    pair.await(
        what,
        check,
        () -> {
          pollAll();
          LockSupport.parkNanos(PAUSE_NS);
        });
  }

  private void pollAll() {
    clients.forEach(HotpairClient::poll);
    followers.forEach(StreamFollower::poll);
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answered++;
  }

  @Override
  public void onSessionLost(String reason) {
    refusals.add(reason);
  }

  @Override
  public void onOutput(Output output) {
    trades++;
  }

  @Override
  public void onStopped(String reason) {
    refusals.add(reason);
  }
}
