package io.hotpair.engine.internal.node;

import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.journal.sbe.RecordKind;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * The clients in this process, and where their answers go. Any thread, but for what says otherwise.
 */
final class InProcessClients {
  private final Map<Long, WeakReference<InProcessIngress>> ingresses = new ConcurrentHashMap<>();
  private final Map<Long, InProcessClient> registered = new ConcurrentHashMap<>();
  private final AtomicBoolean isEnded = new AtomicBoolean();

  /** Apply thread only: a look at the others would allocate. */
  private final Long2ObjectHashMap<InProcessClient> cached = new Long2ObjectHashMap<>();

  /** Apply thread only. At most as many as the ring has slots, for each epoch without a commit. */
  private final Queue<Truncated> truncated = new ArrayDeque<>();

  private volatile boolean areNamesSupported;

  private record Truncated(InProcessClient client, long clientSequence, long epoch) {}

  InProcessClient register(long sessionId, InProcessIngress ingress, InProcessAnswers answers) {
    InProcessClient client = new InProcessClient(answers);
    ingresses.put(sessionId, new WeakReference<>(ingress));
    registered.put(sessionId, client);
    return client;
  }

  /** A client offers nothing any more; what it has offered is still answered. */
  void onDone(long sessionId) {
    ingresses.remove(sessionId);
    forgetIfSettled(sessionId);
  }

  /**
   * Whether a session is that of a client of this process that may still offer something: one that
   * was forgotten without being closed may not.
   */
  boolean isLive(long sessionId) {
    WeakReference<InProcessIngress> ingress = ingresses.get(sessionId);
    return ingress != null && ingress.get() != null;
  }

  boolean isAnyLive() {
    return !ingresses.isEmpty();
  }

  /** Whether any accepted operation still waits for its callback. */
  boolean hasPending() {
    return registered.values().stream().anyMatch(InProcessClient::hasPending);
  }

  /** The client of a session, or null if it is not in this process. Apply thread. */
  InProcessClient client(long sessionId) {
    InProcessClient client = cached.get(sessionId);
    if (client == null && !registered.isEmpty()) {
      client = registered.get(sessionId);
      if (client != null) {
        cached.put(sessionId, client);
      }
    }
    return client;
  }

  /** Whether the rules in force allow named sessions. */
  boolean areNamesSupported() {
    return areNamesSupported;
  }

  void supportNames(boolean isSupported) {
    areNamesSupported = isSupported;
  }

  /**
   * An operation was truncated from this node's journal. That does not yet make it "not applied"
   * (C1): a third node may still have it, and become the primary. Apply thread.
   */
  void onTruncated(InProcessClient client, long clientSequence, long epoch) {
    truncated.add(new Truncated(client, clientSequence, epoch));
  }

  /** No operation of an earlier epoch can be applied after this point. Apply thread. */
  void onEpochCommitted(long epoch) {
    for (int left = truncated.size(); left > 0; left--) {
      Truncated next = truncated.remove();
      if (next.epoch() < epoch) {
        next.client().onDropped(next.clientSequence());
      } else {
        truncated.add(next);
      }
    }
  }

  /** A session ended; a live anonymous one begins again with its next operation. Apply thread. */
  void onClosed(long sessionId) {
    InProcessClient client = client(sessionId);
    if (client != null) {
      client.loseName("The primary has timed the session out.");
    }
    if (!isLive(sessionId)) {
      ingresses.remove(sessionId);
      cached.remove(sessionId);
      forgetIfSettled(sessionId);
    }
  }

  private void forgetIfSettled(long sessionId) {
    registered.computeIfPresent(sessionId, (id, client) -> client.hasPending() ? client : null);
  }

  /** A snapshot replaced the records of all pending operations, and may contain them. */
  void onStateReplaced() {
    truncated.clear();
    registered.values().forEach(InProcessClient::abandonPending);
  }

  /**
   * Gives each pending operation its last callback, once no other thread sequences or applies. Only
   * the first call has an effect.
   */
  void end(OperationRing ring) {
    if (isEnded.compareAndSet(false, true)) {
      registered.forEach(
          (sessionId, client) -> {
            long last = client.end();
            client.settleRest(last, withoutEffect(ring, sessionId)::contains);
            client.loseName("The replica has stopped.");
          });
    }
  }

  /** The operations in the ring that no journal has, here or on another node. */
  private static LongHashSet withoutEffect(OperationRing ring, long sessionId) {
    LongHashSet found = new LongHashSet();
    long last = ring.lastClaimed();
    for (long position = ring.applied().get() + 1; position <= last; position++) {
      RingSlot slot = ring.slot(position);
      if (ring.isPublished(position)
          && slot.kind() == RecordKind.OPERATION
          && slot.sessionId() == sessionId
          && slot.sequence() == 0) {
        found.add(slot.clientSequence());
      }
    }
    return found;
  }
}
