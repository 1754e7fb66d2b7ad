package io.hotpair.benchmarks.system;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Many sessions on one polled driver, which take turns to send the operations of one load. A poll
 * visits only the sessions that have something to do, as an application's event loop would.
 */
final class PolledSessions implements LoadTarget {
  /** How often an idle session runs its timers. */
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long OPEN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  private final class Lane implements AnswerListener {
    private final int index = lanes.size();
    private final HotpairClient client;
    private boolean isDue;

    Lane(Settings settings) {
      client =
          HotpairClient.connect(
              new ClientContext()
                  .settings(settings)
                  .driver(driver)
                  .wakeUp(this::wake)
                  .listener(this));
    }

    void wake() {
      if (!isDue) {
        isDue = true;
        due.add(this);
      }
    }

    @Override
    public void onAnswer(
        long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
      sink.onAnswer((number - 1) * lanes.size() + index + 1, System.nanoTime());
    }

    @Override
    public void onSessionLost(String reason) {
      throw new CommandException("a polled session was lost: " + reason);
    }
  }

  private final List<Lane> lanes = new ArrayList<>();
  private final Queue<Lane> due = new ArrayDeque<>();
  private final ClientDriver driver;
  private final AnswerSink sink;
  private long offered;
  private long ticks;
  private long nextTickNs = System.nanoTime();

  /** Connects, and waits until all sessions are open. */
  PolledSessions(Settings settings, int count, AnswerSink sink) {
    this.sink = sink;
    driver = ClientDriver.launchPolled(settings, Throwable::printStackTrace);
    try {
      while (lanes.size() < count) {
        lanes.add(new Lane(settings));
        poll();
      }
      long deadlineNs = System.nanoTime() + OPEN_TIMEOUT_NS;
      while (!lanes.stream().allMatch(lane -> lane.client.isOpen())) {
        poll();
        if (System.nanoTime() - deadlineNs > 0) {
          throw new CommandException("the polled sessions did not open. Lower --polled");
        }
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    Lane lane = lanes.get((int) (offered % lanes.size()));
    lane.wake();
    return lane.client.offer(buffer, offset, length) < 0 ? NO_ROOM : ++offered;
  }

  @Override
  public int poll() {
    int work = driver.poll();
    long nowNs = System.nanoTime();
    nextTickNs = Math.max(nextTickNs, nowNs - TICK_NS);
    for (; nextTickNs < nowNs; nextTickNs += TICK_NS / lanes.size()) {
      lanes.get((int) (ticks++ % lanes.size())).wake();
    }
    for (int left = due.size(); left > 0; left--) {
      Lane lane = due.remove();
      lane.isDue = false;
      work += lane.client.poll();
    }
    return work;
  }

  @Override
  public void close() {
    lanes.forEach(lane -> CloseHelper.quietClose(lane.client));
    driver.close();
  }
}
