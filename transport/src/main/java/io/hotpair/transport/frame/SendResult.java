package io.hotpair.transport.frame;

import io.aeron.Publication;

/**
 * The result of trying to send a frame. Only {@link #SENT} means that the stream accepted the
 * frame.
 */
public enum SendResult {
  /** The stream accepted the frame. */
  SENT,
  /** The stream has no room now. Retry later. */
  BACK_PRESSURED,
  /** There is no receiver, or the channel is still being opened. Retry later or drop the frame. */
  NOT_CONNECTED,
  /** The publication is closed or could not be opened. A retry will never succeed. */
  CLOSED;

  /** Converts the result of Aeron's {@code offer} or {@code tryClaim}. */
  static SendResult of(long position) {
    if (position > 0) {
      return SENT;
    }
    if (position == Publication.BACK_PRESSURED || position == Publication.ADMIN_ACTION) {
      return BACK_PRESSURED;
    }
    return position == Publication.NOT_CONNECTED ? NOT_CONNECTED : CLOSED;
  }
}
