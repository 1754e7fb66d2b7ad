package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.ErrorCode;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.PublicationSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.memory.StreamBudget;
import io.hotpair.transport.message.AnswerBatcher;
import io.hotpair.transport.message.AnswerWriter;
import java.io.File;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One Aeron publication from a node to a client's address. All sessions or subscribers at that
 * address share it (G3). Any thread may send, and never waits. The thread of the Aeron client opens
 * and closes the publication, because that reads files and takes the client's lock.
 */
final class AnswerStream {
  /**
   * The delay before a retry when the driver has no counter, file descriptor or memory for the
   * stream. Other clients may have released theirs by then.
   */
  static final long RETRY_NS = 1_000_000_000;

  private final Aeron aeron;
  private final ClusterId cluster;
  private final ChannelSpec spec;

  /** The least term length. The terms are longer if the client has asked for a wide window. */
  private final int termLength;

  /** Null if the driver's memory is not limited. */
  private final @Nullable StreamBudget budget;

  private final AnswerBatcher batcher;
  private final Lock sending = new ReentrantLock();
  private volatile @Nullable FrameSink sink;
  private volatile @Nullable String failure;
  private volatile boolean lacksMemory;

  // Only the thread of the Aeron client uses these fields.
  private StreamBudget.@Nullable Lease lease;
  private long registrationId = Aeron.NULL_VALUE;
  private long retryNs = System.nanoTime();
  private boolean isClosed;

  AnswerStream(
      MediaDriverLauncher driver, ClusterId cluster, ChannelSpec spec, int termLength, int nodeId) {
    batcher = new AnswerBatcher(nodeId, new Sink());
    aeron = driver.aeron();
    budget = driver.budget();
    this.cluster = cluster;
    this.spec = spec;
    this.termLength = termLength;
  }

  /** Takes the next step to open the publication. Returns true if no further step is needed. */
  boolean open() {
    if (isClosed) {
      return true;
    }
    try {
      if (registrationId == Aeron.NULL_VALUE && !request()) {
        return false;
      }
      ExclusivePublication publication = aeron.getExclusivePublication(registrationId);
      if (publication != null) {
        sink = new PublicationSink(publication, cluster);
      }
      return sink != null;
    } catch (AeronException e) {
      // This includes a full command queue of the driver.
      releaseMemory();
      registrationId = Aeron.NULL_VALUE;
      retryNs = System.nanoTime() + RETRY_NS;
      boolean isRefused =
          e instanceof RegistrationException refusal && !isResourceShortage(refusal.errorCode());
      if (isRefused) {
        failure = "cannot answer the client: " + e.getMessage();
      }
      return isRefused;
    }
  }

  /** Forgets a failure. Returns true if there was one, so that the stream must be opened again. */
  boolean forgetFailure() {
    if (failure == null) {
      return false;
    }
    failure = null;
    return true;
  }

  /** Asks the driver for the publication, unless a retry is not due or there is no memory. */
  private boolean request() {
    if (System.nanoTime() - retryNs < 0) {
      return false;
    }
    int length = termLength;
    if (budget != null) {
      lease = spec.termLength() > termLength ? budget.leaseWide() : null;
      if (lease != null) {
        length = DriverSettings.WIDE_TERM_LENGTH;
      } else {
        lease = budget.lease(StreamBudget.Pool.ANSWERS, 0, termLength);
      }
      lacksMemory = lease == null;
      if (lacksMemory) {
        retryNs = System.nanoTime() + RETRY_NS;
        return false;
      }
    }
    ChannelSpec sized = length == spec.termLength() ? spec : spec.withTerms(length);
    registrationId = aeron.asyncAddExclusivePublication(sized.channel(), sized.streamId());
    return true;
  }

  /**
   * Returns whether the error means that the driver lacks a resource, rather than that the channel
   * is invalid.
   */
  private static boolean isResourceShortage(ErrorCode code) {
    return code == ErrorCode.GENERIC_ERROR
        || code == ErrorCode.STORAGE_SPACE
        || code == ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE;
  }

  /**
   * Closes the publication, once nobody sends on it. The driver still sends what it holds. Returns
   * false if the caller must try again.
   */
  boolean close() {
    isClosed = true;
    FrameSink opened = sink;
    if (opened != null) {
      opened.close();
    } else if (registrationId != Aeron.NULL_VALUE) {
      try {
        aeron.asyncRemovePublication(registrationId);
      } catch (AeronException e) {
        return false; // the driver's command queue is full
      }
    }
    releaseMemory();
    return true;
  }

  private void releaseMemory() {
    if (budget != null && lease != null) {
      String file = "publications/" + registrationId + ".logbuffer";
      budget.release(lease, new File(aeron.context().aeronDirectory(), file));
      lease = null;
    }
  }

  AnswerBatcher batcher() {
    return batcher;
  }

  boolean isConnected() {
    FrameSink opened = sink;
    return opened != null && opened.isConnected();
  }

  /** Returns 0 until the publication is open. */
  int maxPayloadLength() {
    FrameSink opened = sink;
    return opened == null ? 0 : opened.maxPayloadLength();
  }

  int termLength() {
    return termLength;
  }

  /** Returns whether a payload of the given length fits in one message. */
  boolean carries(int length) {
    return AnswerWriter.PREFIX_LENGTH + length <= DriverSettings.maxMessageLength(termLength);
  }

  /** Returns why the driver has refused the publication, or null. */
  @Nullable String failure() {
    return failure;
  }

  /** Returns whether the publication waits for shared memory. */
  boolean lacksMemory() {
    return lacksMemory;
  }

  /** The publication, once it is open. */
  private final class Sink implements FrameSink {
    @Override
    public SendResult offer(DirectBuffer frame, int offset, int length) {
      return offer(frame, 0, frame, offset, length);
    }

    /** Another thread's send counts as back pressure, because it may be descheduled. */
    @Override
    public SendResult offer(
        DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
      FrameSink opened = sink;
      if (opened == null) {
        return SendResult.NOT_CONNECTED;
      }
      if (!sending.tryLock()) {
        return SendResult.BACK_PRESSURED;
      }
      try {
        return opened.offer(prefix, prefixLength, payload, offset, length);
      } finally {
        sending.unlock();
      }
    }

    @Override
    public int maxPayloadLength() {
      return AnswerStream.this.maxPayloadLength();
    }

    @Override
    public int termLength() {
      return termLength;
    }

    @Override
    public long position() {
      FrameSink opened = sink;
      return opened == null ? 0 : opened.position();
    }

    @Override
    public void close() {
      // The thread of the Aeron client closes the publication.
    }
  }
}
