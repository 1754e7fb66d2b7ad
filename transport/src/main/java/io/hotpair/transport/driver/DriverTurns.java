package io.hotpair.transport.driver;

import io.hotpair.transport.TransportException;
import io.hotpair.transport.socket.ReadySockets;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.NanoClock;

/**
 * Runs the sender, the receiver and the conductor of an invoked driver in the order that an
 * operation needs: send, poll, receive, and only then the bookkeeping. The caller holds the
 * invoker's monitor.
 */
final class DriverTurns {
  /** A stream of lone datagrams puts the conductor off for at most this many calls. */
  private static final int MAX_POSTPONEMENTS = 4;

  /** Under a light load, the conductor and the Aeron client get a turn only this often. */
  private static final long CONDUCT_NS = TimeUnit.MICROSECONDS.toNanos(500);

  /** The load is heavy if more than this moves in that time. It is an eighth of a small window. */
  private static final int LIGHT_BYTES = 16 << 10;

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

  /** The clock with which the sockets note irregularities. A test may have replaced it. */
  private final NanoClock driverClock;

  private final ReadySockets sockets;
  private final LongSupplier movedBytes;
  private final Agent sender;
  private final Agent receiver;
  private final Agent conductor;
  private long conductedNs = System.nanoTime();
  private int postponements;
  private long sampledNs = conductedNs;
  private long sampledBytes;
  private long lightFromNs = conductedNs;

  /** {@code movedBytes} returns the total that the driver has sent and received. */
  DriverTurns(
      SteadyInvoker invoker,
      TurnClock clock,
      NanoClock driverClock,
      ReadySockets sockets,
      LongSupplier movedBytes) {
    this.movedBytes = movedBytes;
    this.invoker = invoker;
    this.clock = clock;
    this.driverClock = driverClock;
    this.sockets = sockets;
    Agent[] agents = partsOf(invoker.agent());
    sender = agents[0];
    receiver = agents[1];
    // The third agent resolves names and maps term buffers when the conductor asks for them.
    conductor = new CompositeAgent(agents[3], agents[2]);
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
   * @param mayReadFirst see {@link MediaDriverLauncher#invokeAfterWait}.
   * @param client runs the Aeron client after each turn of the conductor.
   */
  int inARow(boolean mayReadFirst, int limit, long limitNs, IntSupplier client) {
    try {
      long beginNs = clock.read();
      boolean readsFirst = sockets.takeWakeUp() && mayReadFirst;
      int sent = readsFirst ? 0 : invoker.invoke(sender);
      boolean isCalm = beginNs - conductedNs < PAUSE_NS;
      if (isCalm) {
        sockets.pollIfStale(beginNs);
      } else {
        sockets.look(); // or the receiver would time out the streams on the quiet sockets
      }
      int received = sockets.isAnyReady() || isConductorDue(beginNs) ? receive(isCalm) : 0;
      if (readsFirst && received == 0) {
        sent = invoker.invoke(sender); // another thread may have published during the wait
      }
      if (received > 0
          && sent == 0
          && isCalm
          && postponements < MAX_POSTPONEMENTS
          && !sockets.isAnyReady()) {
        postponements++;
        return received; // the caller handles it, and calls again before it idles
      }
      postponements = 0;
      sockets.pollReportsIfDue(beginNs);
      // A stream sends one datagram in a turn, so only an empty turn shows that all have left.
      boolean isDone =
          !isConductorDue(beginNs)
              && !sockets.isAnyReady()
              && (sent == 0 || invoker.invoke(sender) == 0);
      return isDone ? received : conduct(sent + received, beginNs, limit, limitNs, client);
    } finally {
      clock.release();
    }
  }

  /**
   * The conductor advances the streams' windows, and only after the caller has consumed the data.
   * It therefore gets every turn for a while after a heavy load.
   */
  private boolean isConductorDue(long nowNs) {
    long bytes = invoker.isOpen() ? movedBytes.getAsLong() : sampledBytes;
    if (bytes - sampledBytes > LIGHT_BYTES) {
      lightFromNs = nowNs + PAUSE_NS;
    }
    if (nowNs - sampledNs >= CONDUCT_NS) {
      sampledNs = nowNs;
      sampledBytes = bytes;
    }
    return nowNs - conductedNs >= CONDUCT_NS
        || nowNs - lightFromNs < 0
        || sockets.needsConductor(driverClock.nanoTime());
  }

  private int receive(boolean isCalm) {
    sockets.expectLoneDatagrams(isCalm);
    int received = invoker.invoke(receiver);
    sockets.expectLoneDatagrams(false);
    return received;
  }

  /** Completes the first turn, and runs whole turns for as long as there is work and time. */
  private int conduct(int moved, long beginNs, int limit, long limitNs, IntSupplier client) {
    long rowNs = Math.max(limitNs, Math.min(beginNs - conductedNs, MAX_PAUSE_NS) / SHARES_OF_PAUSE);
    conductedNs = beginNs;
    int work = moved + invoker.invoke(conductor) + client.getAsInt();
    work += sockets.isAnyReady() ? 1 : 0; // the sender has yet to read its status messages
    for (int i = 1; i < limit && work > 0 && clock.read() - beginNs < rowNs; i++) {
      work = invoker.invoke() + client.getAsInt();
    }
    return work;
  }
}
