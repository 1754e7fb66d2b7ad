package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An in-memory service whose streams can feed other components. Linked messages are queued until
 * {@link #take} is called, as on a network. It allocates nothing per operation.
 */
public final class Component implements ServiceContext, Outputs {
  private static final long FIRST_LINK = 1L << 32;

  /** The queue of length-prefixed messages from one stream to one component. */
  private static final class Link {
    private final String name;
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(1 << 16);
    private int read;
    private int written;

    Link(String name) {
      this.name = name;
    }
  }

  private final String name;
  private final Supplier<ReplicatedService> services;
  private final UnsafeBuffer said = new UnsafeBuffer(new byte[MAX_LENGTH]);
  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer(1 << 16);
  private final BytesOperation operation = new BytesOperation();
  private final List<List<Link>> followers = new ArrayList<>();
  private final List<Link> links = new ArrayList<>();
  private List<String> streams = List.of();
  private ReplicatedService service;
  private long made;
  private long toOwners;

  /** Starts a service at its latest version. */
  public Component(String name, Supplier<ReplicatedService> services) {
    this.name = name;
    this.services = services;
    service = start();
  }

  private ReplicatedService start() {
    ReplicatedService started = services.get();
    started.onStart(this);
    started.onRulesVersion(started.rulesVersion());
    return started;
  }

  public ReplicatedService service() {
    return service;
  }

  /** Returns the number of outputs published. */
  public long made() {
    return made;
  }

  /** Returns the number of outputs published to owners. */
  public long toOwners() {
    return toOwners;
  }

  /** Links one of this component's streams to another component. */
  public void feed(String stream, Component to) {
    Link link = new Link(name + "." + stream);
    followers.get(streams.indexOf(stream)).add(link);
    to.links.add(link);
  }

  /** Applies a client's operation, and returns the length of the {@link #answer}. */
  public int apply(long sessionId, DirectBuffer buffer, int length) {
    return service.onOperation(operation.wrap(buffer, 0, length).by(sessionId), answer);
  }

  public DirectBuffer answer() {
    return answer;
  }

  /** Applies the next operation from a link, if there is one. */
  public boolean take(int linkIndex) {
    Link link = links.get(linkIndex);
    if (link.read == link.written) {
      return false;
    }
    int length = link.bytes.getInt(link.read);
    int offset = link.read + Integer.BYTES;
    service.onOperation(
        operation.wrap(link.bytes, offset, length).by(FIRST_LINK + linkIndex), answer);
    link.read = offset + length;
    if (link.read == link.written) {
      link.read = 0;
      link.written = 0;
    }
    return true;
  }

  /**
   * Replaces the service with an instance restored from a snapshot, which must write an identical
   * snapshot.
   */
  public void restart() {
    Frames frames = Frames.of(service);
    ReplicatedService restored = start();
    restored.readSnapshot(frames.input());
    assertEquals(service.digest(), restored.digest());
    assertArrayEquals(frames.all.toArray(), Frames.of(restored).all.toArray());
    service = restored;
  }

  @Override
  public Outputs outputs(String... names) {
    streams = List.of(names);
    while (followers.size() < names.length) {
      followers.add(new ArrayList<>());
    }
    return this;
  }

  @Override
  public String link(long sessionId) {
    return sessionId < FIRST_LINK ? "" : links.get((int) (sessionId - FIRST_LINK)).name;
  }

  @Override
  public MutableDirectBuffer buffer() {
    return said;
  }

  @Override
  public long toOwner(long owner, int length) {
    made++;
    return ++toOwners;
  }

  @Override
  public long toStream(int stream, int length) {
    made++;
    List<Link> listening = followers.get(stream - 1);
    for (int i = 0; i < listening.size(); i++) {
      Link link = listening.get(i);
      link.bytes.putInt(link.written, length);
      link.bytes.putBytes(link.written + Integer.BYTES, said, 0, length);
      link.written += Integer.BYTES + length;
    }
    return 1;
  }

  @Override
  public void scheduleTimer(long correlationId, long deadlineNs) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean cancelTimer(long correlationId) {
    throw new UnsupportedOperationException();
  }
}
