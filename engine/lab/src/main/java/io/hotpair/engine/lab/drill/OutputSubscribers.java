package io.hotpair.engine.lab.drill;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.proof.ReceivedOutputs;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Receives a service's outputs during a drill, on one thread. This class subscribes to public
 * streams, and opens a session for each owner whose private outputs it receives. These sessions
 * send no operations, so every output that they receive is caused by another session.
 */
final class OutputSubscribers implements AnswerListener {
  /**
   * How long the thread sleeps when it is idle. Subscribers do not need low latency, and sleeping
   * leaves the cores to the nodes.
   */
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Settings settings;
  private final Testbed testbed;
  private final List<ReceivedOutputs> taken;
  private final List<StreamFollower> subscribers = new ArrayList<>();
  private final List<HotpairClient> clients = new ArrayList<>();
  private final Thread thread;
  private volatile boolean isReady;
  private volatile boolean isStopping;
  private volatile String trouble;

  OutputSubscribers(List<ReceivedOutputs> taken, Site site) {
    this.taken = taken;
    settings = site.clientSettings().with(Setting.THREADS, "shared");
    testbed = site.testbed();
    thread = new Thread(this::run, "drill-followers");
  }

  void start() {
    if (taken.isEmpty()) {
      isReady = true;
    } else {
      thread.start();
    }
  }

  private void run() {
    ClientDriver driver = null;
    try {
      testbed.enterClient();
      // With one address for all subscribers, an order's outputs share a datagram.
      driver =
          ClientDriver.launchPolled(
              settings, error -> System.err.println("hotpair subscriber: " + error.getMessage()));
      for (ReceivedOutputs each : taken) {
        follow(each, driver);
      }
      while (!isStopping) {
        poll(driver);
      }
    } catch (RuntimeException e) {
      trouble = "a subscriber has failed: " + e;
    } finally {
      isReady = true;
      subscribers.forEach(CloseHelper::quietClose);
      clients.forEach(CloseHelper::quietClose);
      CloseHelper.quietClose(driver);
    }
  }

  private void follow(ReceivedOutputs each, ClientDriver driver) {
    if (each.streamId() < 0) {
      FollowerContext context =
          new FollowerContext().settings(settings).streamName(each.name()).listener(each);
      subscribers.add(StreamFollower.follow(context.driver(driver)));
    } else {
      ClientContext context =
          new ClientContext().settings(settings).listener(this).owner(each.streamId(), each);
      clients.add(HotpairClient.connect(context.driver(driver)));
    }
  }

  private void poll(ClientDriver driver) {
    int work = driver.poll();
    boolean isAllThere = true;
    for (StreamFollower follower : subscribers) {
      work += follower.poll();
      isAllThere &= follower.isConnected();
    }
    for (HotpairClient client : clients) {
      work += client.poll();
      isAllThere &= client.isOpen();
    }
    if (!isReady && isAllThere) {
      isReady = true;
    }
    if (work == 0) {
      LockSupport.parkNanos(PAUSE_NS);
    }
  }

  /** Returns whether all subscribers are connected, or a subscriber has failed. Thread-safe. */
  boolean isReady() {
    return isReady;
  }

  /**
   * Returns whether every subscriber has received all outputs that it is expected to receive.
   * Thread-safe.
   */
  boolean haveAllDue() {
    return taken.stream().allMatch(ReceivedOutputs::hasAllDue);
  }

  void stop() throws InterruptedException {
    isStopping = true;
    thread.join();
  }

  List<ReceivedOutputs> taken() {
    return taken;
  }

  List<String> troubles() {
    List<String> troubles = new ArrayList<>();
    taken.stream().map(ReceivedOutputs::trouble).filter(Objects::nonNull).forEach(troubles::add);
    if (trouble != null) {
      troubles.add(trouble);
    }
    return troubles;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    throw new IllegalStateException("an owner that sent no operation got an answer");
  }

  @Override
  public void onSessionLost(String reason) {
    trouble = "an owner's session was lost: " + reason;
  }
}
