package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.Notices;
import io.hotpair.transport.FrameRejections;
import java.util.function.IntConsumer;

/** Says once that a build is heard whose version of the wire is too far from this one's. */
public record OtherVersions(Notices notices) implements IntConsumer {
  @Override
  public void accept(int version) {
    notices.raise(
        "wire." + version,
        "a process of another release speaks version "
            + version
            + " of the wire, and this one understands "
            + FrameRejections.understood()
            + ", so neither hears the other: if both belong to this pair, upgrade by way of a"
            + " release in between, or stop all and start them with the same one");
  }
}
