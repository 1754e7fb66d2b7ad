package io.hotpair.transport.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ErrorCode;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.ControlProtocolException;
import io.hotpair.transport.Group;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenerTest {
  private static final int REFUSALS = 3;

  private final List<Throwable> errors = new ArrayList<>();
  private final ChannelSpec spec =
      new Channels(new Group(Topology.Mode.UNICAST, 1).topology).ingressSubscription(0);
  private int refusals = REFUSALS;
  private int requests;

  /** Responds to the first requests as Aeron does while it closes a channel's previous socket. */
  private void refuseAtFirst() {
    if (++requests % (refusals + 1) != 0) {
      throw new ControlProtocolException(ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE, "closing");
    }
  }

  private MediaDriver.Context withClosingSockets(MediaDriver.Context driver) {
    ReceiveChannelEndpointSupplier receivers = driver.receiveChannelEndpointSupplier();
    SendChannelEndpointSupplier senders = driver.sendChannelEndpointSupplier();
    return driver
        .receiveChannelEndpointSupplier((channel, dispatcher, status, settings) -> {
          refuseAtFirst();
          return receivers.newInstance(channel, dispatcher, status, settings);
        })
        .sendChannelEndpointSupplier((channel, status, settings) -> {
          refuseAtFirst();
          return senders.newInstance(channel, status, settings);
        });
  }

  private MediaDriverLauncher launch() {
    return MediaDriverLauncher.launch(
        new MediaDriverContext()
            .threadingMode(ThreadingMode.INVOKER)
            .clientInvoker(true)
            .driverAdjustment(this::withClosingSockets)
            .errorHandler(errors::add));
  }

  @Test
  void shouldOpenAStreamOnceThePreviousSocketIsClosed() {
    try (MediaDriverLauncher driver = launch()) {
      Opener opener = new Opener(driver.aeron());

      assertFalse(opener.subscription(spec).isClosed());
      assertFalse(opener.publication(spec).isClosed());
    }

    assertEquals(2 * (REFUSALS + 1), requests);
    assertEquals(List.of(), errors);
  }

  @Test
  void shouldGiveUpOnASocketThatNeverCloses() {
    refusals = Integer.MAX_VALUE - 1;
    try (MediaDriverLauncher driver = launch()) {
      driver.aeron().context().driverTimeoutMs(50);
      Opener opener = new Opener(driver.aeron());

      RuntimeException failure =
          assertThrows(RuntimeException.class, () -> opener.publication(spec));

      assertTrue(failure.getMessage().contains("closing"), failure::toString);
    }
  }
}
