package io.hotpair.engine.internal.wire;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WelcomeEncoder;

/** The watchdog's answer to a claim, in the frame that it travels in. */
public final class WelcomeFrame {
  private static final Terms NONE = new Terms(0, 0, 0);

  private WelcomeFrame() {}

  /** Fills a frame. The reason is cut where it is too long. */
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
   * Reads a frame whose reason is not read yet. Whose claim it answers its {@code targetId} and
   * {@code processId} say.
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
