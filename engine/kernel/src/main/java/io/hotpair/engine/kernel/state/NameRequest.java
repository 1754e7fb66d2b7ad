package io.hotpair.engine.kernel.state;

import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.NameRequestDecoder;
import io.hotpair.journal.sbe.NameRequestEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A request to open, resume or release a session name. The same encoding is used on the wire and as
 * the payload of the SESSION_NAME record. Requests are infrequent, so handling them may allocate.
 *
 * @param generation the generation of the name that an OPEN request expects to replace, or 0 if the
 *     name is expected not to exist.
 * @param holderId an id that identifies the client process across its sessions.
 * @param lastApplied the client sequence after which a RESUME request continues the session, or 0
 *     for other requests.
 */
public record NameRequest(
    NameAction action, String name, long generation, long holderId, long lastApplied) {
  private static final int FIXED_LENGTH =
      NameRequestEncoder.BLOCK_LENGTH + NameRequestEncoder.nameHeaderLength();

  /** Decodes a request. Returns null if the bytes are not a valid request. */
  public static NameRequest decode(DirectBuffer buffer, int offset, int length) {
    if (length < FIXED_LENGTH) {
      return null;
    }
    NameRequestDecoder in =
        new NameRequestDecoder()
            .wrap(
                buffer, offset, NameRequestDecoder.BLOCK_LENGTH, NameRequestDecoder.SCHEMA_VERSION);
    if (in.actionRaw() < NameAction.OPEN.value()
        || in.actionRaw() > NameAction.RELEASE.value()
        || in.lastApplied() < 0
        || in.nameLength() != length - FIXED_LENGTH) {
      return null;
    }
    String name = in.name();
    return SessionName.isValid(name)
        ? new NameRequest(in.action(), name, in.generation(), in.holderId(), in.lastApplied())
        : null;
  }

  /** Encodes this request into a new buffer of exactly the encoded length. */
  public DirectBuffer encode() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[FIXED_LENGTH + name.length()]);
    new NameRequestEncoder()
        .wrap(buffer, 0)
        .generation(generation)
        .holderId(holderId)
        .lastApplied(lastApplied)
        .action(action)
        .name(name);
    return buffer;
  }
}
