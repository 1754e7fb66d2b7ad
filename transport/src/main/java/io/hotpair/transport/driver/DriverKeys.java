package io.hotpair.transport.driver;

import io.aeron.exceptions.AeronEvent;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.keys.DatagramSeal;
import io.hotpair.transport.keys.KeyEvent;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.UnheardSenders;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.socket.Gate;
import io.hotpair.transport.socket.RejectedDatagrams;
import io.hotpair.transport.socket.Speakers;
import io.hotpair.transport.task.BackgroundTask;
import io.hotpair.transport.task.TaskFailedEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/**
 * Holds a driver's keys, and tracks the senders that are rejected for a missing or wrong key. The
 * keys are reloaded every second, so they can be rotated without a restart. A dedicated thread
 * reloads them, because a disk can hang.
 */
final class DriverKeys implements AutoCloseable {
  private static final long READ_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
  private static final String NAME = "hotpair-keys";

  private final Supplier<List<WireKey>> source;
  private final Supplier<List<KnownClient>> clientSource;
  private final KeyRing ring;

  /** Null unless clients have their own keys. */
  private final Speakers speakers;

  private final ErrorHandler events;
  private final UnheardSenders unheard;
  private final RejectedDatagrams rejected;
  private final Thread reader = Thread.ofPlatform().name(NAME).daemon().unstarted(this::read);
  private volatile boolean isClosed;
  private String failure;

  private DriverKeys(MediaDriverContext context) {
    source = context.keys;
    clientSource = context.knownClients;
    events = context.errorHandler;
    ring = source == null ? null : new KeyRing(source.get());
    speakers = clientSource == null ? null : new Speakers();
    if (clientSource != null) {
      ring.setClients(clientSource.get());
    }
    unheard = new UnheardSenders(ring, events);
    rejected = new RejectedDatagrams(events);
  }

  static DriverKeys open(MediaDriverContext context) {
    DriverKeys keys = new DriverKeys(context);
    if (keys.ring != null) {
      new DatagramSeal().warmUp(keys.ring.signing());
      keys.reader.start();
    }
    return keys;
  }

  Gate newGate() {
    return new Gate(ring, unheard, rejected);
  }

  FrameRejections rejectedDatagrams() {
    return rejected.counts();
  }

  Speakers speakers() {
    return speakers;
  }

  KeyRing ring() {
    return ring;
  }

  String unheard() {
    return unheard.latest();
  }

  /** Only {@link #close} ends this loop, because a revoked key would otherwise stay valid. */
  private void read() {
    Runnable task = BackgroundTask.retried(this::readOnce, TaskFailedEvent.reportTo(events, NAME));
    LockSupport.parkNanos(READ_INTERVAL_NS);
    while (!isClosed) {
      Thread.interrupted(); // the flag would make this loop spin, and close the key file's channel
      task.run();
      LockSupport.parkNanos(READ_INTERVAL_NS);
    }
  }

  private void readOnce() {
    unheard.expire(System.nanoTime());
    try {
      List<WireKey> next = source.get();
      if (!next.equals(ring.keys())) {
        ring.set(next);
        events.onError(new AeronEvent("keys have changed: " + ring));
      }
      if (clientSource != null) {
        List<KnownClient> clients = clientSource.get();
        if (!clients.equals(ring.clients().all())) {
          ring.setClients(clients);
          events.onError(new AeronEvent("clients with their own keys: " + names(clients)));
        }
      }
      report(null);
    } catch (RuntimeException e) {
      report(e.getMessage() + ". The previous keys stay in effect");
    }
  }

  private static List<String> names(List<KnownClient> clients) {
    return clients.stream().map(KnownClient::name).toList();
  }

  private void report(String now) {
    if (now != null && !now.equals(failure)) {
      events.onError(new KeyEvent(KeyEvent.UNREADABLE, now, false));
    } else if (now == null && failure != null) {
      events.onError(new KeyEvent(KeyEvent.UNREADABLE, "the keys can be read again", true));
    }
    failure = now;
  }

  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(reader);
  }
}
