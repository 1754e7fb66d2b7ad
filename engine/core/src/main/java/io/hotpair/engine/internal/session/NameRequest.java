package io.hotpair.engine.internal.session;

import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.NameRequestDecoder;
import io.hotpair.journal.sbe.NameRequestEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A session's request about its name. The same bytes travel on the wire and are the payload of the
 * SESSION_NAME record. Requests are infrequent, so they may allocate.
 *
 * @param generation the generation that OPEN replaces; 0 if the name should not exist yet.
 * @param holderId identifies the client process across its sessions.
 * @param lastApplied for RESUME, the client sequence after which the session continues; else 0.
 */
public record NameRequest(
    NameAction action, String name, long generation, long holderId, long lastApplied) {
  private static final int FIXED_LENGTH =
      NameRequestEncoder.BLOCK_LENGTH + NameRequestEncoder.nameHeaderLength();

  /** Returns null if the bytes are not a valid request. */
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

  /** Returns a buffer that the request fills exactly. */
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
