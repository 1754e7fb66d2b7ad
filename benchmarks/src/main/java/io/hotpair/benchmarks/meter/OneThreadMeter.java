package io.hotpair.benchmarks.meter;

import io.hotpair.engine.client.AnswerListener;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.HdrHistogram.DoubleHistogram;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Setup;

/** Passes orders from party to party, and times and counts each party's share. */
public final class OneThreadMeter implements Meter, AnswerListener {
  /** A leg that waits for a timer is given up after this many duty cycles. */
  private static final int MAX_CYCLES = 50;

  /** A batch that makes no progress for this many rounds is finished without being timed. */
  private static final int MAX_IDLE_ROUNDS = 10_000;

  /** Longer than the primary delays its second answer. */
  private static final long LONE_NS = 15_000_000;

  private final Tally tally = Calls.TALLY;
  private final Map<Figure, DoubleHistogram> figures = new EnumMap<>(Figure.class);
  private final List<UnsafeBuffer> orders;
  private final boolean isIpc;
  private final DrivenCluster cluster;
  private final IntSupplier client;
  private final IntSupplier primary;
  private final IntSupplier standby;
  private final IntSupplier subscriber;
  private final BooleanSupplier offer = this::offer;
  private final BooleanSupplier isAnswered = this::isAnswered;
  private final BooleanSupplier isApplied = this::isApplied;

  private long offered;
  private long answered;

  public OneThreadMeter(Setup setup) {
    orders = setup.orders().stream().map(UnsafeBuffer::new).toList();
    isIpc = setup.channel().equals("ipc");
    cluster = new DrivenCluster(setup, this);
    client = cluster.client::poll;
    primary = cluster.primary::doWork;
    standby = cluster.standby::doWork;
    subscriber = cluster.subscriber::poll;
  }

  @Override
  public void trade(int count) {
    long checksums = tally.checksums;
    long copies = tally.copies;
    if (count == 1) {
      tradeOne();
    } else {
      tradeBatch(count);
    }
    record(Figure.CHECKSUMS, tally.checksums - checksums, count);
    record(Figure.COPIES, tally.copies - copies, count);
  }

  @Override
  public long datagramsOfLoneOrder() {
    long before = tally.datagrams;
    tradeOne();
    for (long startNs = Calls.nanoTime(); Calls.nanoTime() - startNs < LONE_NS; ) {
      cluster.poll();
    }
    return tally.datagrams - before;
  }

  /**
   * Over UDP, a party's leg ends when it has sent its datagram. Over IPC, it ends with the duty
   * cycle that has passed the order on.
   */
  private void tradeOne() {
    long systemCalls = tally.pathSystemCalls;
    long clockReads = tally.pathClockReads;
    long held = cluster.primary.held();
    long applied = cluster.standby.applied();

    tally.beginLeg(Tally.INGRESS);
    if (!offer()) {
      cluster.await("room for an order", offer);
    }
    for (int i = 0; i < (isIpc ? 1 : MAX_CYCLES) && tally.isOnPath(); i++) {
      cluster.client.poll();
    }
    long clientNs = tally.endLeg();
    cluster.standby.doWork(); // it gets the client's copy one hop before the record

    tally.beginLeg(Tally.RECORDS);
    for (int i = 0;
        i < MAX_CYCLES && (isIpc ? cluster.primary.held() == held : tally.isOnPath());
        i++) {
      cluster.primary.doWork();
    }
    long primaryNs = tally.endLeg();

    tally.beginLeg(Tally.ANSWERS);
    for (int i = 0;
        i < MAX_CYCLES && (isIpc ? cluster.standby.applied() == applied : tally.isOnPath());
        i++) {
      cluster.standby.doWork();
    }
    long standbyNs = tally.endLeg();

    tally.beginLeg(Tally.NO_STREAM);
    for (int i = 0; i < MAX_CYCLES && !isAnswered(); i++) {
      cluster.client.poll();
    }
    if (!isAnswered()) {
      cluster.await("an answer", isAnswered);
    }
    clientNs += tally.endLeg();
    cluster.subscriber.poll();

    record(Figure.PATH_NS, clientNs + primaryNs + standbyNs, 1);
    recordTimes(clientNs, primaryNs, standbyNs, 1);
    record(Figure.SYSTEM_CALLS, tally.pathSystemCalls - systemCalls, 1);
    record(Figure.CLOCK_READS, tally.pathClockReads - clockReads, 1);
  }

  private void tradeBatch(int count) {
    long systemCalls = tally.systemCalls;
    long clockReads = tally.clockReads;
    long end = offered + count;
    long clientNs = 0;
    long primaryNs = 0;
    long standbyNs = 0;
    for (int idle = 0; idle < MAX_IDLE_ROUNDS && (offered < end || !isApplied()); idle++) {
      long before = answered;
      long startNs = System.nanoTime();
      for (boolean hasRoom = true; hasRoom && offered < end; ) {
        hasRoom = offer();
      }
      clientNs += System.nanoTime() - startNs + busyNs(client);
      primaryNs += busyNs(primary);
      standbyNs += busyNs(standby);
      busyNs(subscriber);
      if (answered != before) {
        idle = 0;
      }
    }
    cluster.await("a batch", isApplied);
    recordTimes(clientNs, primaryNs, standbyNs, count);
    record(Figure.SYSTEM_CALLS, tally.systemCalls - systemCalls, count);
    record(Figure.CLOCK_READS, tally.clockReads - clockReads, count);
  }

  /** Drives a party until it has no work. The last, empty cycle is not counted. */
  private static long busyNs(IntSupplier party) {
    long startNs = System.nanoTime();
    long endNs = startNs;
    while (party.getAsInt() > 0) {
      endNs = System.nanoTime();
    }
    return endNs - startNs;
  }

  private boolean offer() {
    UnsafeBuffer order = orders.get((int) (offered % orders.size()));
    boolean isTaken = cluster.client.offer(order, 0, order.capacity()) > 0;
    offered += isTaken ? 1 : 0;
    return isTaken;
  }

  private boolean isAnswered() {
    return answered == offered;
  }

  private boolean isApplied() {
    return isAnswered() && cluster.primary.applied() == cluster.primary.held();
  }

  private void recordTimes(long clientNs, long primaryNs, long standbyNs, int count) {
    record(Figure.CLIENT_NS, clientNs, count);
    record(Figure.PRIMARY_NS, primaryNs, count);
    record(Figure.STANDBY_NS, standbyNs, count);
  }

  private void record(Figure figure, long total, int count) {
    figures
        .computeIfAbsent(figure, any -> new DoubleHistogram(3))
        .recordValue((double) total / count);
  }

  @Override
  public void stepClock() {
    Calls.CLOCK.startStepping();
  }

  @Override
  public void keepAlive() {
    cluster.poll();
  }

  @Override
  public Map<Figure, Double> read() {
    Map<Figure, Double> medians = new EnumMap<>(Figure.class);
    figures.forEach((figure, values) ->
        medians.put(figure, values.lowestEquivalentValue(values.getValueAtPercentile(50))));
    figures.clear();
    return medians;
  }

  @Override
  public void onAnswer(
      long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answered++;
    if (isAnswered()) {
      tally.endLeg();
    }
  }

  @Override
  public void onSessionLost(String reason) {
    throw new IllegalStateException("the meter's session is lost: " + reason);
  }

  @Override
  public void close() {
    Calls.CLOCK.stopStepping();
    cluster.close();
  }
}
