package io.hotpair.transport.keys;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * Reports senders whose datagrams are dropped for a missing or wrong key. Each sender is reported
 * once, and again when it has been silent for a minute. Only a few senders are tracked, however
 * many datagrams arrive. Thread-safe. It allocates only to report a sender.
 */
public final class UnheardSenders {
  /** The reason why a sender's datagrams are dropped. */
  public enum Reason {
    NO_KEY(" sends without a key, so its datagrams are dropped. If it belongs to this cluster,%s"),
    OTHER_KEY(
        " signs with key %s, which is not accepted here, so its datagrams are dropped. If it"
            + " belongs to this cluster,%s"),
    FORGED(
        " sends datagrams with an invalid signature for key %s. They are forged or corrupt, and are"
            + " dropped"),
    OWN_KEY_MISSING(
        " signs with key %s, but this process has no key, so they ignore each other. If both belong"
            + " to one cluster, set hotpair.key.file here");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  private static final int MAX_SENDERS = 8;
  private static final long SILENT_NS = TimeUnit.MINUTES.toNanos(1);

  private final KeyRing keys;
  private final ErrorHandler events;
  private final List<Sender> senders = new ArrayList<>();

  private static final class Sender {
    private final Reason reason;
    private final long keyId;
    private final InetAddress host;
    private long lastNs;

    private Sender(Reason reason, long keyId, InetAddress host) {
      this.reason = reason;
      this.keyId = keyId;
      this.host = host;
    }
  }

  /**
   * Creates an empty tracker.
   *
   * @param keys this process's keys, or null if it has none.
   * @param events receives a {@link KeyEvent} for each report.
   */
  public UnheardSenders(KeyRing keys, ErrorHandler events) {
    this.keys = keys;
    this.events = events;
  }

  /** Records a dropped datagram. */
  public synchronized void add(Reason reason, long keyId, InetSocketAddress source) {
    long nowNs = System.nanoTime();
    InetAddress host = source.getAddress();
    for (int i = 0; i < senders.size(); i++) {
      Sender known = senders.get(i);
      if (known.reason == reason && known.keyId == keyId && known.host.equals(host)) {
        known.lastNs = nowNs;
        return;
      }
    }
    if (senders.size() < MAX_SENDERS) {
      Sender sender = new Sender(reason, keyId, host);
      sender.lastNs = nowNs;
      senders.add(sender);
      report(sender, false);
    }
  }

  /** Removes and reports the senders that have become silent. */
  public synchronized void expire(long nowNs) {
    for (int i = senders.size() - 1; i >= 0; i--) {
      if (nowNs - senders.get(i).lastNs > SILENT_NS) {
        report(senders.remove(i), true);
      }
    }
  }

  /**
   * Describes the most recently reported sender and its problem. Returns null if there is no such
   * sender.
   */
  public synchronized String latest() {
    return senders.isEmpty() ? null : text(senders.get(senders.size() - 1));
  }

  private void report(Sender sender, boolean isOver) {
    String subject =
        sender.reason + "." + WireKey.text(sender.keyId) + "." + sender.host.getHostAddress();
    events.onError(new KeyEvent(subject, text(sender), isOver));
  }

  private String text(Sender sender) {
    String remedy = keys == null ? "" : " give it the hotpair.key.file with " + keys.signing();
    String id = WireKey.text(sender.keyId);
    String what =
        sender.reason == Reason.NO_KEY
            ? sender.reason.text.formatted(remedy)
            : sender.reason.text.formatted(id, remedy);
    return "a process on " + sender.host.getHostAddress() + what;
  }
}
