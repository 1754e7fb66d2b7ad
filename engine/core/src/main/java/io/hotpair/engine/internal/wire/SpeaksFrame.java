package io.hotpair.engine.internal.wire;

import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlPublisher;

/** Encodes the frame in which a process reports its supported wire versions to the watchdogs. */
public final class SpeaksFrame {
  /** The versions that this build supports. */
  public static final WireVersions OWN =
      new WireVersions(FrameRejections.oldestSpoken(), FrameRejections.newestSpoken());

  private SpeaksFrame() {}

  /**
   * Sends the frame without allocating. A lost frame is harmless, because the frame is resent
   * periodically.
   */
  public static void send(
      ControlPublisher publisher, int speakerId, long incarnation, WireVersions wire) {
    publisher
        .beginSpeaks()
        .speakerId(speakerId)
        .incarnation(incarnation)
        .oldestWire(wire.oldest())
        .newestWire(wire.newest());
    publisher.send();
  }
}
