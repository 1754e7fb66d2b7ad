package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.Deliveries;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.kernel.client.ClientTimings;
import io.hotpair.engine.kernel.client.ClusterPort;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.session.NameGate;
import io.hotpair.engine.session.SessionName;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/** The settings and listeners for connecting a {@link HotpairClient}. Not thread-safe. */
public final class ClientContext {
  static final long NO_OWNER = -1;

  Settings settings = Settings.defaults();
  ClientDriver driver;
  TimelineFilter.Newest timelines = new TimelineFilter.Newest();
  OwnerClaim claim;
  AnswerListener listener;
  Runnable wakeUp = () -> {};
  SessionName sessionName;
  private NameGate nameGate;
  private boolean keepsChecksums;
  long sendAgainAfterNs = TimeUnit.MILLISECONDS.toNanos(200);
  private long owner = NO_OWNER;
  private OutputListener outputListener;
  private int observerId = SessionOptions.NO_OBSERVER;
  private long lastNumber;
  private long lastEpoch;
  ErrorHandler errorHandler = error -> System.err.println("hotpair client: " + error.getMessage());

  /**
   * Creates a context with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a client needs.
   */
  public ClientContext() {
    JvmOptions.requireBuffers();
  }

  /**
   * Replaces all settings, for example with the result of {@link Settings#load}. The main settings
   * for a client are the channel, the nodes, the threads and the media driver.
   */
  public ClientContext settings(Settings value) {
    settings = value;
    return this;
  }

  /** Sets one setting, and keeps the others. */
  public ClientContext set(Setting setting, Object value) {
    settings = settings.with(setting, value);
    return this;
  }

  /**
   * Sets the claim to the owner's outputs. Pass the same claim each time you reconnect, so that
   * this application instance cannot take the owner back from its successor.
   *
   * @param value the claim. With null, the default, each client makes a new claim.
   */
  public ClientContext claim(OwnerClaim value) {
    claim = value;
    return this;
  }

  /** Returns the start time that a new subscription reports to the nodes. */
  long nextStartedNs() {
    return (claim == null ? OwnerClaim.now() : claim).nextStartedNs();
  }

  /**
   * Shares a media driver with other clients of this process.
   *
   * @param value the driver. With null, the default, the client starts its own driver.
   */
  public ClientContext driver(ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets an action that {@link ClientDriver#poll} runs whenever a message has arrived for this
   * client. An event loop then polls a client after it was woken and after an offer, until the
   * result is 0. For its timers, the loop must also poll it every few milliseconds while it opens
   * or waits for an answer, and otherwise once per {@link HotpairClient#maxIdleNs}.
   *
   * @param value an action that only takes a note. It must not call a client or the driver. The
   *     poll of any client on the same driver may run it too.
   */
  public ClientContext wakeUp(Runnable value) {
    wakeUp = Objects.requireNonNull(value);
    return this;
  }

  /** Sets the listener that receives the answers. Required. */
  public ClientContext listener(AnswerListener value) {
    listener = value;
    return this;
  }

  /**
   * Gives the session a durable name, so that a later session can learn which operations were
   * applied. The client counts as open only once the name is open. Its client sequences continue
   * from the earlier sessions with this name.
   *
   * @param value the name. With null, the default, the session is anonymous.
   */
  public ClientContext sessionName(SessionName value) {
    sessionName = value;
    return this;
  }

  /**
   * Sets a gate that decides whether this client opens its name if that name exists. The gate
   * replaces the check of {@link io.hotpair.engine.session.NamedSession#resume}.
   *
   * @param value the gate. With null, the default, the client opens its name at once.
   */
  public ClientContext nameGate(NameGate value) {
    nameGate = value;
    return this;
  }

  /**
   * Makes the client keep the checksums of its latest operations, including those that earlier
   * sessions applied under its name. See {@link HotpairClient#checksumOf(long)}.
   *
   * @param value the default is false.
   */
  public ClientContext keepChecksums(boolean value) {
    keepsChecksums = value;
    return this;
  }

  /**
   * Subscribes this client to the outputs for one owner, such as an account or a FIX session. The
   * client receives these outputs in addition to its answers. While an owner has no subscriber, its
   * outputs are kept. An owner has at most one subscriber, so a new subscriber replaces the
   * previous one.
   *
   * @param value the id that the service uses for the owner, 0 or more.
   * @param outputs receives the owner's outputs.
   */
  public ClientContext owner(long value, OutputListener outputs) {
    owner = value;
    outputListener = outputs;
    return this;
  }

  /**
   * Resumes the owner's outputs after the last output that was processed, possibly by an earlier
   * process.
   *
   * @param number the {@link Output#number()} of the last processed output. With 0, the default,
   *     the client receives all available outputs.
   * @param epoch the {@link Output#epoch()} of that output, or 0 if it is unknown. With 0, the
   *     client cannot detect that the cluster's history has changed.
   */
  public ClientContext outputsAfter(long number, long epoch) {
    lastNumber = number;
    lastEpoch = epoch;
    return this;
  }

  /**
   * Sends queries ({@link HotpairClient#query}) to an observer, to take load off the nodes. The
   * observer answers once it has applied every record that this client has seen. If the observer is
   * down or far behind, a node answers instead.
   *
   * @param nodeId an id in {@code hotpair.observers}, or a node in {@code hotpair.sites}, which
   *     answers whether or not its site is active.
   */
  public ClientContext askObserver(int nodeId) {
    observerId = nodeId;
    return this;
  }

  /**
   * Sets the resend timeout. If no operation is answered for this long, the client resends all
   * unanswered operations. A failover does not depend on this timeout, because the nodes keep the
   * operations that they have received.
   *
   * @param value a positive number of nanoseconds. The default is 200 ms.
   */
  public ClientContext sendAgainAfterNs(long value) {
    sendAgainAfterNs = value;
    return this;
  }

  /**
   * Sets the handler for network errors. The default handler prints to standard error. If a handler
   * throws an exception, that exception is printed to standard error.
   */
  public ClientContext errorHandler(ErrorHandler value) {
    errorHandler = value;
    return this;
  }

  /**
   * Validates this context.
   *
   * @throws IllegalStateException if there is no listener.
   * @throws IllegalArgumentException if the resend timeout is not positive, or the owner or the
   *     output position is negative.
   */
  public ClientContext conclude() {
    if (listener == null) {
      throw new IllegalStateException("the answer listener is not set");
    }
    if (sendAgainAfterNs <= 0) {
      throw new IllegalArgumentException("sendAgainAfterNs must be positive: " + sendAgainAfterNs);
    }
    if (owner < NO_OWNER || lastNumber < 0 || lastEpoch < 0) {
      throw new IllegalArgumentException(
          "the owner, output number and output epoch must not be negative");
    }
    if (observerId != SessionOptions.NO_OBSERVER
        && !TopologySettings.observersOf(settings).containsKey(observerId)
        && SiteSettings.of(settings).of(observerId) == null) {
      throw settings.refuse(
          Setting.OBSERVERS,
          "does not list observer " + observerId + ", which this client is set to query");
    }
    return this;
  }

  /** Returns the name of the cluster to connect to, or an empty string to accept any cluster. */
  static String clusterName(Settings settings) {
    return settings.isGiven(Setting.CLUSTER) ? settings.get(Setting.CLUSTER) : "";
  }

  SessionOptions sessionOptions() {
    return new SessionOptions(
        sessionName,
        nameGate,
        keepsChecksums,
        observerId,
        settings.getLong(Setting.SECOND_ANSWER_US) > 0,
        TimeUnit.MILLISECONDS.toNanos(settings.getLong(Setting.SESSION_TIMEOUT_MS)),
        ClientTimings.withResendAfter(sendAgainAfterNs));
  }

  /** Returns the subscription to the owner's outputs, or null if no owner is configured. */
  Subscription subscribe(long sessionId, long startedNs, ClusterPort port, Deliveries deliveries) {
    if (outputListener == null) {
      return null;
    }
    OutputMerge merge =
        OutputListenerAdapter.merge(lastNumber, lastEpoch, outputListener, deliveries);
    return new Subscription(new Subscription.Request(sessionId, startedNs, owner, ""), merge, port);
  }
}
