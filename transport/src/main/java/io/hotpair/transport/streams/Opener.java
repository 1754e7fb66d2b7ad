package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.AvailableImageHandler;
import io.aeron.ErrorCode;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.UnavailableImageHandler;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.PublicationSink;
import io.hotpair.transport.frame.Reassembly;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/**
 * Opens publications and subscriptions, and turns Aeron's failures into clear error messages. Every
 * call waits for the driver, so do not use this class on a hot path.
 */
final class Opener {
  static final String SUBSCRIPTION = "subscription";
  private static final String CHANNEL_ERROR = "channel error - ";
  private static final AvailableImageHandler NO_HANDLER = image -> {};

  private final Aeron aeron;
  private final List<AutoCloseable> opened = new ArrayList<>();

  Opener(Aeron aeron) {
    this.aeron = aeron;
  }

  FrameSink publication(ChannelSpec spec, ClusterId cluster) {
    return new PublicationSink(publication(spec), cluster);
  }

  ExclusivePublication publication(ChannelSpec spec) {
    try {
      boolean isToMany = !spec.destinations().isEmpty();
      return isToMany ? openToMany(spec) : open(spec.channel(), spec.streamId());
    } catch (AeronException | IllegalArgumentException e) {
      throw refused("publication", spec, e);
    }
  }

  Subscription subscription(ChannelSpec spec) {
    return subscription(spec, NO_HANDLER, image -> {});
  }

  Subscription subscription(ChannelSpec spec, Reassembly reassembly) {
    return subscription(spec, reassembly, NO_HANDLER);
  }

  private Subscription subscription(
      ChannelSpec spec, Reassembly reassembly, AvailableImageHandler found) {
    return subscription(spec, found, image -> reassembly.onSenderGone(image.sessionId()));
  }

  SubscriptionGroup subscriptions(List<ChannelSpec> specs) {
    return new SubscriptionGroup(
        specs.stream().map(this::subscription).toArray(Subscription[]::new));
  }

  SubscriptionGroup subscriptions(List<ChannelSpec> specs, Reassembly reassembly) {
    return subscriptions(specs, reassembly, NO_HANDLER);
  }

  SubscriptionGroup subscriptions(
      List<ChannelSpec> specs, Reassembly reassembly, AvailableImageHandler found) {
    return new SubscriptionGroup(
        specs.stream()
            .map(spec -> subscription(spec, reassembly, found))
            .toArray(Subscription[]::new));
  }

  void close(AutoCloseable stream) {
    opened.remove(stream);
    CloseHelper.quietClose(stream);
  }

  /** Closes everything that was opened so far. */
  void closeAll() {
    CloseHelper.quietCloseAll(opened);
    opened.clear();
  }

  private Subscription subscription(
      ChannelSpec spec, AvailableImageHandler found, UnavailableImageHandler gone) {
    try {
      Subscription subscription =
          onceClosed(() -> aeron.addSubscription(spec.channel(), spec.streamId(), found, gone));
      opened.add(subscription);
      return subscription;
    } catch (AeronException | IllegalArgumentException e) {
      throw refused(SUBSCRIPTION, spec, e);
    }
  }

  private ExclusivePublication open(String channel, int streamId) {
    ExclusivePublication publication =
        onceClosed(() -> aeron.addExclusivePublication(channel, streamId));
    opened.add(publication);
    return publication;
  }

  /**
   * Repeats a request while the driver is closing the channel's previous socket, for at most the
   * driver's timeout.
   */
  private <T> T onceClosed(Supplier<T> request) {
    NanoClock clock = aeron.context().nanoClock();
    long timeoutNs = TimeUnit.MILLISECONDS.toNanos(aeron.context().driverTimeoutMs());
    long startNs = clock.nanoTime();
    while (true) {
      try {
        return request.get();
      } catch (RegistrationException e) {
        if (e.errorCode() != ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE
            || clock.nanoTime() - startNs > timeoutNs) {
          throw e;
        }
      }
    }
  }

  /**
   * Opens a publication with several destinations. A new publication sends a setup frame
   * immediately, and repeats it only after 100 ms. The destinations must therefore exist first, or
   * the first setup frame would reach no receiver. Destinations belong to the socket, so a
   * temporary publication on the same socket adds them.
   */
  private ExclusivePublication openToMany(ChannelSpec spec) {
    String channel = spec.channel() + "|tags=" + aeron.nextCorrelationId();
    try (ExclusivePublication first =
        aeron.addExclusivePublication(channel, DriverSettings.PREPARING_STREAM)) {
      for (String destination : spec.destinations()) {
        first.addDestination(destination);
      }
      return open(channel, spec.streamId());
    }
  }

  static TransportException refused(String what, ChannelSpec spec, RuntimeException cause) {
    String reason = reasonOf(cause);
    return new TransportException(
        "cannot open the "
            + what
            + " for the "
            + spec.purpose()
            + " on "
            + spec.channel()
            + " stream "
            + spec.streamId()
            + ": "
            + reason
            + "; "
            + ChannelAdvice.of(spec.channel(), what.equals(SUBSCRIPTION)),
        cause);
  }

  /**
   * Extracts the operating system's error message. Aeron wraps it in class names and part of a
   * stack trace.
   */
  private static String reasonOf(RuntimeException cause) {
    String message = String.valueOf(cause.getMessage());
    int begin = message.indexOf(CHANNEL_ERROR);
    int end = message.indexOf(" (at ");
    return begin >= 0 && end > begin
        ? message.substring(begin + CHANNEL_ERROR.length(), end)
        : message;
  }
}
