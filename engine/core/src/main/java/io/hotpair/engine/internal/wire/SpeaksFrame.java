package io.hotpair.engine.internal.wire;

import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.transport.ControlPublisher;
import io.hotpair.transport.FrameRejections;

/** Which versions of the wire a process speaks, as the watchdogs are told. */
public final class SpeaksFrame {
  /** Those of this build. */
  public static final WireVersions OWN =
      new WireVersions(FrameRejections.oldestSpoken(), FrameRejections.newestSpoken());

  private SpeaksFrame() {}

  /** One that is lost does no harm: it is said again and again. Allocates nothing. */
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
