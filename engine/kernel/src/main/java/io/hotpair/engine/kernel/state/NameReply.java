package io.hotpair.engine.kernel.state;

import io.hotpair.journal.sbe.NameReplyDecoder;
import io.hotpair.journal.sbe.NameReplyEncoder;
import io.hotpair.journal.sbe.NameResult;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The result of a {@link NameRequest}, or the notification that a session was fenced.
 *
 * @param generation the name's current generation, which changes each time the name is opened. It
 *     is 0 if the name does not exist.
 * @param holderId the id of the process that holds the name, or 0 if the name does not exist.
 * @param lastApplied the last client sequence that was applied for the receiving session.
 * @param reason the reason for the refusal if the result is REFUSED, and empty otherwise.
 */
public record NameReply(
    NameResult result, long generation, long holderId, long lastApplied, String reason) {
  private static final int FIXED_LENGTH =
      NameReplyEncoder.BLOCK_LENGTH + NameReplyEncoder.reasonHeaderLength();

  static NameReply refused(String reason) {
    return new NameReply(NameResult.REFUSED, 0, 0, 0, reason);
  }

  /** Returns the reply to any request from a session that has lost or released its name. */
  public static NameReply ended(Session session) {
    NameResult result =
        session.naming() == Session.Naming.RELEASED ? NameResult.RELEASED : NameResult.FENCED;
    return new NameReply(result, 0, 0, session.lastClientSequence(), "");
  }

  /** Decodes a reply. Returns null if the bytes are not a valid reply. */
  public static NameReply decode(DirectBuffer buffer, int offset, int length) {
    if (length < FIXED_LENGTH) {
      return null;
    }
    NameReplyDecoder in =
        new NameReplyDecoder()
            .wrap(buffer, offset, NameReplyDecoder.BLOCK_LENGTH, NameReplyDecoder.SCHEMA_VERSION);
    boolean isValid =
        in.resultRaw() >= NameResult.OPENED.value()
            && in.resultRaw() <= NameResult.REFUSED.value()
            && in.lastApplied() >= 0
            && in.reasonLength() == length - FIXED_LENGTH;
    return isValid
        ? new NameReply(in.result(), in.generation(), in.holderId(), in.lastApplied(), in.reason())
        : null;
  }

  /** Encodes this reply into a new buffer of exactly the encoded length. */
  public DirectBuffer encode() {
    byte[] text = reason.getBytes(StandardCharsets.US_ASCII);
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[FIXED_LENGTH + text.length]);
    new NameReplyEncoder()
        .wrap(buffer, 0)
        .generation(generation)
        .holderId(holderId)
        .lastApplied(lastApplied)
        .result(result)
        .putReason(text, 0, text.length);
    return buffer;
  }
}
