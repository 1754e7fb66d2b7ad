package io.hotpair.engine.replay;

import org.agrona.DirectBuffer;

/**
 * An output that the service has published during a replay.
 *
 * @param stream the public stream's name, or an empty string for an output to an owner.
 * @param owner the owner's id, or {@link #NO_OWNER} for an output on a public stream.
 * @param number the output's number for its owner or stream, counted from 1.
 * @param sequence the sequence number of the record that produced the output.
 * @param timestampNs that record's time, in nanoseconds since 1970-01-01T00:00Z.
 * @param bytes exactly the output's bytes, which are valid only during the listener's call.
 */
public record ReplayOutput(
    String stream, long owner, long number, long sequence, long timestampNs, DirectBuffer bytes) {
  /** The owner of an output on a public stream. */
  public static final long NO_OWNER = -1;
}
