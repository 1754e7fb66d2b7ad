package io.hotpair.transport.driver;

import io.hotpair.transport.TransportException;
import io.hotpair.transport.socket.ReadySockets;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the sender, the receiver and the conductor of an invoked driver in the order that an
 * operation needs: send, poll, receive, and only then the bookkeeping. The caller holds the
 * invoker's monitor.
 */
@NullMarked
final class DriverTurns {
  /** A stream of lone datagrams puts the conductor off for at most this many calls. */
  private static final int MAX_POSTPONEMENTS = 4;

  /** Longer than an idle thread waits. After such a pause, every socket may have a backlog. */
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * The backlog grows with a pause, such as an fsync, so reading it may take this share of the
   * pause.
   */
  private static final int SHARES_OF_PAUSE = 10;

  private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

  private final SteadyInvoker invoker;
  private final TurnClock clock;
  private final ReadySockets sockets;
  private final Agent sender;
  private final Agent receiver;
  private final Agent conductor;
  private long conductedNs = System.nanoTime();
  private int postponements;

  DriverTurns(SteadyInvoker invoker, TurnClock clock, ReadySockets sockets) {
    this.invoker = invoker;
    this.clock = clock;
    this.sockets = sockets;
    Agent[] agents = partsOf(invoker.agent());
    sender = agents[0];
    receiver = agents[1];
    conductor = agents[2];
  }

  /** Aeron has no API for its single agents. {@link SupportedLibraries} fixes their order. */
  private static Agent[] partsOf(Agent driver) {
    try {
      Field agents = CompositeAgent.class.getDeclaredField("agents");
      agents.setAccessible(true);
      return (Agent[]) agents.get(driver);
    } catch (ReflectiveOperationException e) {
      throw new TransportException("this version of Agrona is not supported: " + e, e);
    }
  }

  /** Sends the next datagram or burst of each stream, at the time of the last turn. */
  void send() {
    clock.hold();
    try {
      invoker.invoke(sender);
    } finally {
      clock.release();
    }
  }

  /**
   * See {@link MediaDriverLauncher#invokeInARow(int, long)}.
   *
   * @param client runs the Aeron client after each turn of the conductor.
   */
  int inARow(int limit, long limitNs, IntSupplier client) {
    try {
      long beginNs = clock.read();
      int sent = invoker.invoke(sender);
      sockets.pollIfStale(beginNs);
      boolean isCalm = beginNs - conductedNs < PAUSE_NS;
      sockets.expectLoneDatagrams(isCalm);
      int received = invoker.invoke(receiver);
      sockets.expectLoneDatagrams(false);
      if (received > 0
          && sent == 0
          && isCalm
          && postponements < MAX_POSTPONEMENTS
          && !sockets.isAnyReady()) {
        postponements++;
        return received; // the caller handles it, and calls again before it idles
      }
      long rowNs =
          Math.max(limitNs, Math.min(beginNs - conductedNs, MAX_PAUSE_NS) / SHARES_OF_PAUSE);
      postponements = 0;
      conductedNs = beginNs;
      sockets.pollReportsIfDue(beginNs);
      int work = sent + received + invoker.invoke(conductor) + client.getAsInt();
      work += sockets.isAnyReady() ? 1 : 0; // the sender has yet to read its status messages
      for (int i = 1; i < limit && work > 0 && clock.read() - beginNs < rowNs; i++) {
        work = invoker.invoke() + client.getAsInt();
      }
      return work;
    } finally {
      clock.release();
    }
  }
}
