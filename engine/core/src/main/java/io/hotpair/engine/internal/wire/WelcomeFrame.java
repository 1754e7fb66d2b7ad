package io.hotpair.engine.internal.wire;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WelcomeEncoder;

/** Encodes and decodes the watchdog's response to a registration request. */
public final class WelcomeFrame {
  private static final Terms NONE = new Terms(0, 0, 0);

  private WelcomeFrame() {}

  /** Encodes the response. The reason is truncated if it does not fit. */
  public static void encode(
      WelcomeEncoder encoder, int maxBodyLength, Claim claim, Welcome answer) {
    Terms terms = answer.terms() == null ? NONE : answer.terms();
    int room = maxBodyLength - WelcomeEncoder.BLOCK_LENGTH - WelcomeEncoder.reasonHeaderLength();
    encoder
        .targetId(claim.nodeId())
        .processId(claim.processId())
        .incarnation(answer.incarnation())
        .clusterId(answer.clusterId())
        .registerId(answer.registerId())
        .operationMaxLength(terms.operationMaxLength())
        .sessionWindow(terms.sessionWindow())
        .digestInterval(terms.digestInterval())
        .reason(Texts.cut(answer.reason(), room));
  }

  /**
   * Decodes a frame whose reason has not been read yet. The frame's {@code targetId} and {@code
   * processId} identify the request that it responds to.
   */
  public static Welcome decode(WelcomeDecoder decoder) {
    Terms terms =
        new Terms(decoder.operationMaxLength(), decoder.sessionWindow(), decoder.digestInterval());
    return new Welcome(
        decoder.incarnation(),
        decoder.clusterId(),
        decoder.registerId(),
        terms.equals(NONE) ? null : terms,
        decoder.reason());
  }
}
