package io.hotpair.benchmarks.system;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Aeron Cluster's client with an embedded media driver. The polling thread drives both, as in
 * Hotpair's client. The client reconnects when its session closes. As Aeron documents, messages in
 * flight are then lost, so they are counted as abandoned.
 */
final class AeronClusterTarget implements LoadTarget, EgressListener {
  private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
  private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final int LONGEST = 1 << 17;

  /** The maximum number of driver duty cycles in one poll. Hotpair's client also runs several. */
  private static final int MAX_CYCLES = 8;

  private final AnswerSink sink;
  private final AeronClusterPorts ports;
  private final String address;
  private final MediaDriver driver;
  private final Aeron aeron;
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[LONGEST]);
  private AeronCluster.AsyncConnect connecting;
  private AeronCluster cluster;
  private long offered;
  private long lastAnswered;
  private long givenUp;
  private long nextKeepAliveNs;
  private long recipient;
  private Recipients recipients;
  private boolean isSubscriptionDue;
  private boolean isSubscribed;

  AeronClusterTarget(
      AeronClusterPorts ports, String address, Path memory, int mtuLength, AnswerSink sink) {
    this.sink = sink;
    this.ports = ports;
    this.address = address;
    driver =
        MediaDriver.launch(
            AeronClusterTuning.driver(mtuLength)
                .aeronDirectoryName(
                    memory.resolve("client-" + Integer.toHexString(hashCode())).toString())
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.INVOKER)
                .errorHandler(AeronClusterTarget::onError));
    aeron =
        Aeron.connect(
            new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .useConductorAgentInvoker(true)
                .errorHandler(AeronClusterTarget::onError));
    await(() -> cluster != null);
  }

  /**
   * Subscribes this session to outputs, and waits for the confirmation.
   *
   * @param number {@link AeronClusterService#AS_OWNER} or {@link AeronClusterService#AS_SUBSCRIBER}
   */
  void subscribe(long number, Recipients receiver) {
    recipient = number;
    recipients = receiver;
    isSubscriptionDue = true;
    await(() -> isSubscribed);
  }

  private void await(BooleanSupplier isConnected) {
    long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
    while (!isConnected.getAsBoolean()) {
      YieldingIdleStrategy.INSTANCE.idle(poll());
      if (System.nanoTime() - deadlineNs > 0) {
        close();
        throw new CommandException(
            "no session with Aeron Cluster within 60 s. Stop other work on this machine, or choose"
                + " another --peer-idle");
      }
    }
  }

  private static void onError(Throwable error) {
    System.err.println("aeron cluster client: " + error);
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    if (cluster == null || isSubscriptionDue) {
      return NO_ROOM;
    }
    message.putLong(0, offered + 1);
    message.putBytes(AeronClusterService.PREFIX_LENGTH, buffer, offset, length);
    long result = cluster.offer(message, 0, AeronClusterService.PREFIX_LENGTH + length);
    if (result <= 0) {
      return NO_ROOM;
    }
    return ++offered;
  }

  @Override
  public int poll() {
    int work = aeron.conductorAgentInvoker().invoke();
    if (cluster == null) {
      work += driver.sharedAgentInvoker().invoke();
      connect();
      return work;
    }
    if (isSubscriptionDue) {
      message.putLong(0, recipient);
      isSubscriptionDue = cluster.offer(message, 0, AeronClusterService.PREFIX_LENGTH) <= 0;
    }
    work += exchange();
    long nowNs = System.nanoTime();
    if (nowNs - nextKeepAliveNs >= 0) {
      nextKeepAliveNs = nowNs + KEEP_ALIVE_NS;
      cluster.sendKeepAlive();
    }
    work += cluster.pollStateChanges();
    if (cluster.isClosed()) {
      cluster = null;
    }
    return work;
  }

  /** Runs the driver while it has work, and delivers everything that it has received. */
  private int exchange() {
    int work = 0;
    int driverWork = 1;
    for (int i = 0; i < MAX_CYCLES && driverWork > 0; i++) {
      driverWork = driver.sharedAgentInvoker().invoke();
      work += driverWork;
      for (int count = cluster.pollEgress(); count > 0; count = cluster.pollEgress()) {
        work += count;
      }
    }
    return work;
  }

  private void connect() {
    try {
      if (connecting == null) {
        connecting =
            AeronCluster.asyncConnect(
                new AeronCluster.Context()
                    .aeron(aeron)
                    .agentInvoker(driver.sharedAgentInvoker())
                    .ownsAeronClient(false)
                    .egressListener(this)
                    // The default, twice the leader's timeout, can end the session in an election.
                    .newLeaderTimeoutNs(CONNECT_TIMEOUT_NS)
                    .egressChannel("aeron:udp?endpoint=" + address + ":0|term-length=16m")
                    .ingressChannel("aeron:udp?term-length=16m")
                    .ingressEndpoints(ports.ingress())
                    .errorHandler(AeronClusterTarget::onError));
      }
      cluster = connecting.poll();
      if (cluster != null) {
        connecting = null;
        isSubscriptionDue = recipients != null;
        giveUpUnanswered();
      }
    } catch (RuntimeException e) {
      CloseHelper.quietClose(connecting);
      connecting = null;
    }
  }

  /**
   * Abandons all unanswered messages. Answers arrive in order, so these are the messages after the
   * last answer.
   */
  private void giveUpUnanswered() {
    givenUp += offered - lastAnswered;
    lastAnswered = offered;
  }

  @Override
  public void onNewLeader(
      long clusterSessionId, long leadershipTermId, int leaderMemberId, String ingressEndpoints) {
    giveUpUnanswered();
  }

  @Override
  public void onMessage(
      long clusterSessionId,
      long timestamp,
      DirectBuffer buffer,
      int offset,
      int length,
      Header header) {
    long number = buffer.getLong(offset);
    if (number < 0) {
      int prefix = AeronClusterService.PREFIX_LENGTH;
      onOutput(buffer, offset + prefix, length - prefix);
      return;
    }
    if (number > lastAnswered) {
      givenUp += number - lastAnswered - 1;
      lastAnswered = number;
    } else {
      givenUp--;
    }
    sink.onAnswer(number, System.nanoTime());
  }

  private void onOutput(DirectBuffer buffer, int offset, int length) {
    if (length == 0) {
      isSubscribed = true;
    } else if (recipient == AeronClusterService.AS_OWNER) {
      recipients.toOwner(buffer, offset, length);
    } else {
      recipients.toSubscriber(buffer, offset, length);
    }
  }

  @Override
  public long givenUp() {
    return givenUp;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(connecting, cluster, aeron, driver);
  }
}
