package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import java.util.function.IntConsumer;

/** Reports, once, that another process uses an incompatible wire protocol version. */
public record OtherVersions(Notices notices) implements IntConsumer {
  @Override
  public void accept(int version) {
    notices.raise(
        NoticeCode.WIRE_INCOMPATIBLE,
        "wire." + version,
        "Another process uses wire protocol version "
            + version
            + ", but this build supports "
            + SpeaksFrame.OWN
            + ". The two processes ignore each other. If both belong to this cluster,"
            + " upgrade through an intermediate release, or stop all processes and start"
            + " them with the same release.");
  }
}
