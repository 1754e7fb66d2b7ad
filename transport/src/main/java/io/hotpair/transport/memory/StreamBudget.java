package io.hotpair.transport.memory;

import io.aeron.Aeron;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.StreamKind;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * Decides whether a node or watchdog has shared memory for a stream that another process causes
 * (I6). A write to a page without memory crashes the process. A buffer therefore counts at its full
 * length, from its creation until it is unmapped.
 *
 * <p>Each {@link Pool} has a reserve that the other pools cannot take. The remaining memory is
 * shared among the pools and with the host's other drivers. Thread-safe.
 */
public final class StreamBudget {
  /** How long the Aeron client may still map a buffer that the driver has deleted. */
  static final long LINGER_NS =
      Aeron.Configuration.RESOURCE_LINGER_DURATION_DEFAULT_NS + TimeUnit.SECONDS.toNanos(1);

  /** How long a client that fell silent keeps its memory, so that it can return after a pause. */
  static final long HOLD_NS = TimeUnit.SECONDS.toNanos(10);

  private static final long STALE_NS = TimeUnit.SECONDS.toNanos(1);

  /** Reading the memory limit allocates, and the heap grows slowly. */
  private static final long ROOM_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

  /** New clients leave this fraction to connected ones, for reconnections and longer answers. */
  private static final int HEADROOM_DIVISOR = 8;

  /**
   * Wide windows may take this fraction of the file system. The limit ignores what is free, because
   * a restarted node opens all answer streams before its clients' ingress streams take their share.
   */
  private static final int WIDE_DIVISOR = 32;

  private static final long ANSWER_BYTES = BufferNeed.logLength(DriverSettings.ANSWER_TERM_LENGTH);

  private static final long WIDE_BYTES = BufferNeed.logLength(DriverSettings.WIDE_TERM_LENGTH);

  /** The file system. All values are in bytes. */
  interface Memory {
    /** Returns the space for all of the host's drivers. */
    long capacity();

    /** Returns what the process's memory limit leaves for this driver. It is slow. */
    long room();

    /** Returns the space that is unwritten now. */
    long free();

    long claimedByOthers();

    /** Replaces this driver's claim. */
    void claim(long bytes);
  }

  public enum Pool {
    CONTROL,
    /** Inbound records, catch-up and links. */
    REPLICATION,
    INGRESS,
    /** Outbound answers. They share the clients' reserve with {@link #INGRESS}. */
    ANSWERS;

    public static Pool ofImage(int streamId) {
      if (streamId == StreamKind.INGRESS.streamId()) {
        return INGRESS;
      }
      return streamId == StreamKind.CONTROL.streamId() ? CONTROL : REPLICATION;
    }
  }

  /** The memory of one buffer. */
  public static final class Lease {
    private final Pool pool;
    private final int sessionId;
    private final long bytes;
    private boolean isInUse = true;
    private boolean isWide;
    private boolean mayReturn;
    private boolean isUnmapped;
    private long closedNs;
    private File file;

    private Lease(Pool pool, int sessionId, int termLength) {
      this.pool = pool;
      this.sessionId = sessionId;
      bytes = BufferNeed.logLength(termLength);
      mayReturn = pool == Pool.INGRESS;
    }
  }

  /** The sum of some leases. */
  private static final class Total {
    private final long[] bytes = new long[Pool.values().length];
    private int ingressStreams;

    @SuppressWarnings("EnumOrdinal")
    void add(Pool pool, long length) {
      bytes[pool.ordinal()] += length;
      ingressStreams += pool == Pool.INGRESS ? Long.signum(length) : 0;
    }

    @SuppressWarnings("EnumOrdinal")
    long of(Pool pool) {
      return bytes[pool.ordinal()];
    }

    /** Each ingress stream includes an answer stream, if only to send a refusal. */
    long ofClients() {
      return of(Pool.INGRESS) + Math.max(of(Pool.ANSWERS), ingressStreams * ANSWER_BYTES);
    }
  }

  private final BufferNeed.Reserves reserves;
  private final Memory memory;
  private final NanoClock clock;
  private final Total leased = new Total();
  private final Total inUse = new Total();
  private final Long2ObjectHashMap<Lease> latestImages = new Long2ObjectHashMap<>();
  private final List<Lease> closed = new ArrayList<>();
  private int wideStreams;
  private long capacity;
  private long claimedByOthers;
  private long sampledNs;
  private volatile long roomSampledNs;
  private volatile long room;
  private volatile boolean isFull;
  private volatile boolean isAtLimit;

  public StreamBudget(BufferNeed.Reserves reserves, Memory memory, NanoClock clock) {
    this.reserves = reserves;
    this.memory = memory;
    this.clock = clock;
    sampledNs = clock.nanoTime() - STALE_NS;
    roomSampledNs = clock.nanoTime() - ROOM_INTERVAL_NS;
  }

  /** Frees the leases of unmapped buffers, and rereads the file system. */
  public void sample() {
    long newCapacity = memory.capacity();
    long others = memory.claimedByOthers();
    if (clock.nanoTime() - roomSampledNs >= ROOM_INTERVAL_NS) {
      room = memory.room();
      roomSampledNs = clock.nanoTime();
    }
    synchronized (this) {
      capacity = newCapacity;
      claimedByOthers = others;
      sampledNs = clock.nanoTime();
      closed.removeIf(this::expire);
      publish();
    }
  }

  /**
   * Returns whether new sessions must be refused. The last stream that fits is used to refuse them
   * with a reason. This driver's lingering buffers do not count, because they only delay a client.
   * Another driver's claim counts in full.
   */
  boolean isFull() {
    return isFull;
  }

  /**
   * Returns whether the memory limit forbids new sessions. It refuses no stream, because the room
   * shrinks as the heap grows, and a restarted node must still serve the open sessions.
   */
  boolean isAtLimit() {
    return isAtLimit;
  }

  /**
   * Returns whether {@link #lease} is likely to succeed.
   *
   * @param sessionId the Aeron session id, which does not matter for an answer stream.
   */
  public synchronized boolean hasRoom(Pool pool, int sessionId, int termLength) {
    if (clock.nanoTime() - sampledNs >= STALE_NS) {
      sample(); // a watchdog has no thread for this
    }
    long bytes = BufferNeed.logLength(termLength);
    return fits(pool, sessionId, bytes) && memory.free() >= bytes;
  }

  /** Takes the memory for a buffer, or returns null if there is no room. */
  public synchronized Lease lease(Pool pool, int sessionId, int termLength) {
    if (!hasRoom(pool, sessionId, termLength)) {
      return null;
    }
    Lease lease = new Lease(pool, sessionId, termLength);
    leased.add(pool, lease.bytes);
    long claim = claim();
    leased.add(pool, -lease.bytes);
    if (claim > claim()) {
      // Two nodes on one host receive a client at the same moment. Each writes before it reads, so
      // at least one of them sees the other's claim.
      memory.claim(claim);
      claimedByOthers = memory.claimedByOthers();
    }
    boolean isGranted = fits(pool, sessionId, lease.bytes);
    if (isGranted) {
      add(lease);
    }
    publish();
    return isGranted ? lease : null;
  }

  /**
   * Takes the memory for an answer stream with a wide window, or returns null if that is scarce.
   */
  public synchronized Lease leaseWide() {
    int termLength = DriverSettings.WIDE_TERM_LENGTH;
    boolean isAmple =
        hasRoom(Pool.ANSWERS, 0, termLength)
            && (wideStreams + 1) * WIDE_BYTES <= Math.min(capacity, room) / WIDE_DIVISOR
            && leased.ofClients() + ANSWER_BYTES <= clientLimit(leased, false);
    Lease lease = isAmple ? lease(Pool.ANSWERS, 0, termLength) : null;
    if (lease != null) {
      lease.isWide = true;
      wideStreams++;
    }
    return lease;
  }

  private void add(Lease lease) {
    leased.add(lease.pool, lease.bytes);
    inUse.add(lease.pool, lease.bytes);
    if (lease.pool != Pool.ANSWERS) {
      // The driver closes an image that has timed out only after its successor may have appeared.
      onEndOfImage(lease.pool, lease.sessionId);
      Lease earlier = latestImages.put(keyOf(lease.pool, lease.sessionId), lease);
      if (earlier != null && earlier.isUnmapped && expire(earlier)) {
        closed.remove(earlier);
      }
    }
  }

  @SuppressWarnings("EnumOrdinal")
  private static long keyOf(Pool pool, int sessionId) {
    return Hashing.compoundKey(pool.ordinal(), sessionId);
  }

  /** Notes that a client will not use its current buffer again. */
  public synchronized void onEndOfIngress(int sessionId) {
    onEndOfImage(Pool.INGRESS, sessionId);
  }

  private void onEndOfImage(Pool pool, int sessionId) {
    Lease lease = latestImages.get(keyOf(pool, sessionId));
    if (lease != null) {
      lease.mayReturn = false;
      endUse(lease);
    }
  }

  /**
   * Frees a lease once its buffer is unmapped.
   *
   * @param file the buffer's file if the driver may still need it, or null. The driver keeps a
   *     closed publication for as long as a connected receiver has not read all of it.
   */
  public synchronized void release(Lease lease, File file) {
    lease.closedNs = clock.nanoTime();
    lease.file = file;
    closed.add(lease);
    endUse(lease);
  }

  private void endUse(Lease lease) {
    if (lease.isInUse) {
      lease.isInUse = false;
      wideStreams -= lease.isWide ? 1 : 0;
      inUse.add(lease.pool, -lease.bytes);
      publish();
    }
  }

  private boolean expire(Lease lease) {
    long ageNs = sampledNs - lease.closedNs;
    lease.isUnmapped = ageNs >= LINGER_NS && (lease.file == null || !lease.file.exists());
    if (!lease.isUnmapped || (lease.mayReturn && ageNs < HOLD_NS)) {
      return false;
    }
    leased.add(lease.pool, -lease.bytes);
    latestImages.remove(keyOf(lease.pool, lease.sessionId), lease);
    return true;
  }

  private boolean fits(Pool pool, int sessionId, long bytes) {
    Lease earlier = latestImages.get(keyOf(pool, sessionId));
    if (earlier != null && earlier.isUnmapped && earlier.bytes >= bytes) {
      return true;
    }
    long claimBefore = claim();
    leased.add(pool, bytes);
    boolean fits =
        claim() == claimBefore
            || switch (pool) {
              case CONTROL, REPLICATION -> claim() <= capacity - claimedByOthers;
              case INGRESS -> leased.ofClients() <= clientLimit(leased, earlier != null);
              case ANSWERS -> leased.ofClients() <= clientLimit(leased, bytes > ANSWER_BYTES);
            };
    leased.add(pool, -bytes);
    return fits;
  }

  private void publish() {
    memory.claim(claim());
    long clients = inUse.ofClients();
    isFull =
        clients > reserves.firstClient() && clients + BufferNeed.CLIENT > clientLimit(inUse, false);
    long left = room - claimWithoutClients(inUse);
    isAtLimit =
        clients > reserves.firstClient()
            && clients + BufferNeed.CLIENT
                > Math.max(
                    reserves.clients(Math.min(capacity, room)), left - left / HEADROOM_DIVISOR);
  }

  private long clientLimit(Total total, boolean isConnected) {
    long left = capacity - claimedByOthers - claimWithoutClients(total);
    // Wide windows come out of the headroom, so a restart that widens streams excludes no client.
    long headroom =
        Math.max(0, left / HEADROOM_DIVISOR - wideStreams * (WIDE_BYTES - ANSWER_BYTES));
    return Math.max(reserves.clients(capacity), isConnected ? left : left - headroom);
  }

  private long claim() {
    return claimWithoutClients(leased) + Math.max(reserves.clients(capacity), leased.ofClients());
  }

  private long claimWithoutClients(Total total) {
    return reserves.own()
        + Math.max(reserves.control(), total.of(Pool.CONTROL))
        + Math.max(reserves.replication(), total.of(Pool.REPLICATION));
  }
}
