package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.transport.FrameRejections;
import java.util.function.IntConsumer;

/** Says once that a build is heard whose version of the wire is too far from this one's. */
public record OtherVersions(Notices notices) implements IntConsumer {
  @Override
  public void accept(int version) {
    notices.raise(
        NoticeCode.WIRE_INCOMPATIBLE,
        "wire." + version,
        "Another process uses wire protocol version "
            + version
            + ", but this build supports "
            + FrameRejections.understood()
            + ". The two processes ignore each other. If both belong to this cluster,"
            + " upgrade through an intermediate release, or stop all processes and start"
            + " them with the same release.");
  }
}
