package io.hotpair.benchmarks.system;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.hotpair.engine.service.ReplicatedService;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs Hotpair's reference service in Aeron Cluster. The first 8 bytes of a message hold its
 * number. The response is that number, followed by the service's answer. Runs on the cluster's
 * service thread.
 *
 * <p>A message with the number {@link #AS_OWNER} or {@link #AS_SUBSCRIBER} subscribes its session
 * to the service's outputs, and is echoed as a confirmation. Each output then follows that number.
 */
final class AeronClusterService implements ClusteredService, Recipients {
  static final long AS_OWNER = -1;
  static final long AS_SUBSCRIBER = -2;

  /** The length of the message number that precedes each message and response. */
  static final int PREFIX_LENGTH = Long.BYTES;

  private static final int MOST_TRIES = 1_000_000;
  private static final int LONGEST_ANSWER = 1 << 20;
  private static final long NS_PER_MS = 1_000_000;

  private final ServiceCall call;
  private final PeerEvents events;
  private final UnsafeBuffer out = new UnsafeBuffer(new byte[PREFIX_LENGTH + LONGEST_ANSWER]);
  private IdleStrategy idle;
  private ClientSession owner;
  private ClientSession subscriber;

  AeronClusterService(ReplicatedService service, PeerEvents events) {
    call = new ServiceCall(service, this);
    this.events = events;
  }

  @Override
  public void onStart(Cluster cluster, Image snapshotImage) {
    idle = cluster.idleStrategy();
    events.role(cluster.role().name());
  }

  @Override
  public void onSessionMessage(
      ClientSession session,
      long timestamp,
      DirectBuffer buffer,
      int offset,
      int length,
      Header header) {
    long number = buffer.getLong(offset);
    if (number < 0) {
      subscribe(session, number);
      send(session, number, buffer, offset, 0);
      return;
    }
    int answerLength =
        call.apply(buffer, offset + PREFIX_LENGTH, length - PREFIX_LENGTH, timestamp * NS_PER_MS);
    send(session, number, call.answer(), 0, answerLength);
  }

  private void subscribe(ClientSession session, long recipient) {
    call.activateLatestVersion();
    if (recipient == AS_OWNER) {
      owner = session;
    } else {
      subscriber = session;
    }
  }

  @Override
  public void toOwner(DirectBuffer buffer, int offset, int length) {
    send(owner, AS_OWNER, buffer, offset, length);
  }

  @Override
  public void toSubscriber(DirectBuffer buffer, int offset, int length) {
    send(subscriber, AS_SUBSCRIBER, buffer, offset, length);
  }

  private void send(
      ClientSession session, long number, DirectBuffer buffer, int offset, int length) {
    if (session == null) {
      return;
    }
    out.putLong(0, number);
    out.putBytes(PREFIX_LENGTH, buffer, offset, length);
    idle.reset();
    for (int i = 0; i < MOST_TRIES; i++) {
      long result = session.offer(out, 0, PREFIX_LENGTH + length);
      boolean isToRepeat =
          result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION;
      if (!isToRepeat) {
        return;
      }
      idle.idle();
    }
  }

  @Override
  public void onRoleChange(Cluster.Role newRole) {
    events.role(newRole.name());
  }

  @Override
  public void onSessionOpen(ClientSession session, long timestamp) {
    // The benchmark services keep no session state.
  }

  @Override
  public void onSessionClose(ClientSession session, long timestamp, CloseReason closeReason) {
    if (session.equals(owner)) {
      owner = null;
    }
    if (session.equals(subscriber)) {
      subscriber = null;
    }
  }

  @Override
  public void onTimerEvent(long correlationId, long timestamp) {
    // There are no timers.
  }

  @Override
  public void onTakeSnapshot(ExclusivePublication snapshotPublication) {
    // No snapshots are taken in a benchmark.
  }

  @Override
  public void onTerminate(Cluster cluster) {
    // There is nothing to save.
  }
}
