package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.session.SessionName;
import io.hotpair.transport.ClientTransport;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/** What a {@link HotpairClient} is connected with. Filled by one thread. */
public final class ClientContext {
  static final long NO_OWNER = -1;
  private static final int NO_OBSERVER = -1;

  Settings settings = Settings.defaults();
  ClientDriver driver;
  AnswerListener listener;
  SessionName sessionName;
  long sendAgainAfterNs = TimeUnit.MILLISECONDS.toNanos(200);
  private long owner = NO_OWNER;
  private OutputListener outputListener;
  private int observerId = NO_OBSERVER;
  private long lastNumber;
  private long lastEpoch;
  ErrorHandler errorHandler = error -> System.err.println("hotpair client: " + error.getMessage());

  /**
   * Creates one with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a client needs.
   */
  public ClientContext() {
    JvmOptions.requireBuffers();
  }

  /**
   * Sets all settings: those of channel, nodes, threads and driver matter here.
   *
   * @param value for instance what {@link Settings#load} gave.
   * @return this.
   */
  public ClientContext settings(Settings value) {
    settings = value;
    return this;
  }

  /**
   * Sets one setting.
   *
   * @param setting to be set.
   * @param value its value.
   * @return this.
   */
  public ClientContext set(Setting setting, Object value) {
    settings = settings.with(setting, value);
    return this;
  }

  /**
   * Uses a media driver that it shares with others of this program.
   *
   * @param value null, the default, for one of its own.
   * @return this.
   */
  public ClientContext driver(ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets the listener; there is no default.
   *
   * @param value takes the answers.
   * @return this.
   */
  public ClientContext listener(AnswerListener value) {
    listener = value;
    return this;
  }

  /**
   * Gives the session a durable name, so that a later session can learn which operations were
   * applied. The client is open once the name is, and its client sequences continue those of the
   * name's earlier sessions.
   *
   * @param value the name; null, the default, for an anonymous session.
   * @return this.
   */
  public ClientContext sessionName(SessionName value) {
    sessionName = value;
    return this;
  }

  /**
   * States which owner this client is, as the service names it: an account, a FIX session. Outputs
   * to that owner come beside the answers, and wait while no client states it. One client at a time
   * can: another one that does takes it over.
   *
   * @param value 0 or more.
   * @param outputs takes what the owner is told.
   * @return this.
   */
  public ClientContext owner(long value, OutputListener outputs) {
    owner = value;
    outputListener = outputs;
    return this;
  }

  /**
   * Goes on behind the last output that this owner has taken, in another process too.
   *
   * @param number {@link Output#number()} of that one; 0, the default: all there are.
   * @param epoch {@link Output#epoch()} of that one; 0 if it is not known, then nothing is said if
   *     the pair has another history since.
   * @return this.
   */
  public ClientContext outputsAfter(long number, long epoch) {
    lastNumber = number;
    lastEpoch = epoch;
    return this;
  }

  /**
   * Has an observer answer questions ({@link HotpairClient#query}), so that the nodes need not. It
   * answers once it has all that this client has seen. What it leaves unanswered, because it is
   * away or far behind, a node answers.
   *
   * @param nodeId one of {@code hotpair.observers}.
   * @return this.
   */
  public ClientContext askObserver(int nodeId) {
    observerId = nodeId;
    return this;
  }

  /**
   * Sets after how long without a first answer to any operation all that have none are sent again.
   * Failover does not need it: the nodes remember what they heard.
   *
   * @param value nanoseconds, positive.
   * @return this.
   */
  public ClientContext sendAgainAfterNs(long value) {
    sendAgainAfterNs = value;
    return this;
  }

  /**
   * Sets what is told of the network's troubles.
   *
   * @param value by default messages go to standard error, as does an exception that it throws.
   * @return this.
   */
  public ClientContext errorHandler(ErrorHandler value) {
    errorHandler = value;
    return this;
  }

  /**
   * Checks it.
   *
   * @return this.
   * @throws IllegalStateException if there is no listener.
   * @throws IllegalArgumentException if an interval is not positive.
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
    if (observerId != NO_OBSERVER
        && !TopologySettings.observersOf(settings).containsKey(observerId)) {
      throw settings.refuse(
          Setting.OBSERVERS,
          "does not list observer " + observerId + ", which this client is set to query");
    }
    return this;
  }

  /** The pair that a client or follower looks for; empty: whichever there is. */
  static String clusterName(Settings settings) {
    return settings.isGiven(Setting.CLUSTER) ? settings.get(Setting.CLUSTER) : "";
  }

  /** Who answers questions in place of the nodes, over this client's network; null for nobody. */
  AskedObserver observer(ClientTransport transport, int longestQuestion) {
    return observerId == NO_OBSERVER
        ? null
        : new AskedObserver(
            observerId, transport.toObserver(observerId, longestQuestion), sendAgainAfterNs);
  }

  /** What this client's owner is told, over its network; null if it states none. */
  Following following(long sessionId, ClientTransport transport, Deliveries deliveries) {
    if (outputListener == null) {
      return null;
    }
    String pair = clusterName(settings);
    ListenerTaker taker = new ListenerTaker(outputListener, deliveries);
    Following following =
        new Following(sessionId, owner, "", pair, lastNumber, lastEpoch, taker, transport);
    taker.existing(following.merge()::existing);
    return following;
  }
}
