package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.ErrorCode;
import io.aeron.Subscription;
import io.aeron.UnavailableImageHandler;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.frame.Reassembly;
import io.hotpair.transport.message.MessageAdapter;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A node's ingress subscription, which can be closed and reopened without waiting for the driver.
 * After reopening, the node joins each client's stream at its current position. The node skips the
 * data that it missed, so clients need not retransmit that data. Not thread-safe.
 */
final class IngressSubscription implements AutoCloseable {
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

  private final Aeron aeron;
  private final ChannelSpec spec;
  private final UnavailableImageHandler gone;
  private Subscription subscription;
  private long openingId = Aeron.NULL_VALUE;

  /** When to repeat an opening that has failed. */
  private OptionalLong retryAtNs = OptionalLong.empty();

  /**
   * Wraps a subscription that is already open.
   *
   * @param first a subscription that was opened with the same channel, stream id and image handler.
   */
  IngressSubscription(Aeron aeron, ChannelSpec spec, Reassembly reassembly, Subscription first) {
    this.aeron = aeron;
    this.spec = spec;
    gone = image -> reassembly.onSenderGone(image.sessionId());
    subscription = first;
  }

  void open() {
    if (subscription == null && openingId == Aeron.NULL_VALUE && retryAtNs.isEmpty()) {
      openingId = aeron.asyncAddSubscription(spec.channel(), spec.streamId(), image -> {}, gone);
    }
  }

  @Override
  public void close() {
    retryAtNs = OptionalLong.empty();
    if (openingId != Aeron.NULL_VALUE) {
      aeron.asyncRemoveSubscription(openingId);
      openingId = Aeron.NULL_VALUE;
    }
    if (subscription != null) {
      subscription.close();
      subscription = null;
    }
  }

  int controlledPoll(MessageAdapter handler, int limit) {
    handler.reassembly().tidy();
    if (subscription == null && !isOpened()) {
      return 0;
    }
    return subscription.controlledPoll(handler, limit);
  }

  private boolean isOpened() {
    if (retryAtNs.isPresent() && System.nanoTime() - retryAtNs.getAsLong() >= 0) {
      retryAtNs = OptionalLong.empty();
      open();
    }
    if (openingId == Aeron.NULL_VALUE) {
      return false;
    }
    try {
      subscription = aeron.getSubscription(openingId);
    } catch (RegistrationException e) {
      openingId = Aeron.NULL_VALUE;
      if (e.errorCode() != ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE) {
        if (ChannelAdvice.isPortTaken(spec.channel())) {
          throw Opener.refused(Opener.SUBSCRIPTION, spec, e);
        }
        // The channel was open before, so its interface is probably being recreated (N6).
        aeron.context().errorHandler().onError(e);
        retryAtNs = OptionalLong.of(System.nanoTime() + RETRY_NS);
        return false;
      }
      // The driver may still be closing the previous socket. Try again.
      open();
      return false;
    } catch (AeronException e) {
      throw Opener.refused(Opener.SUBSCRIPTION, spec, e);
    }
    if (subscription == null) {
      return false;
    }
    openingId = Aeron.NULL_VALUE;
    return true;
  }
}
