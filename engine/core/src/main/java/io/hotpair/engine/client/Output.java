package io.hotpair.engine.client;

import org.agrona.DirectBuffer;

/**
 * An output of a service, as a subscriber receives it. The object is a flyweight, and is valid only
 * during the callback.
 */
public interface Output {
  /** Returns the output's number in its stream. Outputs are numbered from 1, without gaps. */
  long number();

  /**
   * Returns the epoch of the record that produced this output. Store it together with {@link
   * #number()} as the subscriber's position. When the subscriber resumes, the epoch shows whether
   * the cluster still has the same history.
   */
  long epoch();

  /** Returns the sequence number of the record that produced this output. */
  long sequence();

  /**
   * Returns the replicated time of the record that produced this output, in nanoseconds since
   * 1970-01-01T00:00Z.
   */
  long timestampNs();

  /**
   * Returns whether this output may have been delivered before, like FIX's PossDup flag. The result
   * is true for every output that its sender already had when that node first reported to this
   * subscriber. A lagging node may not have had all earlier outputs by then. Another node's first
   * report can mark further outputs. The result is also true for an output that is redelivered
   * because the listener threw an exception.
   *
   * <p>You can ignore this flag if you store the position atomically with the outputs' effects.
   */
  boolean possibleRepeat();

  /** Returns the buffer that contains the output. */
  DirectBuffer buffer();

  /** Returns the index in {@link #buffer()} at which the output starts. */
  int offset();

  /** Returns the length of the output in bytes. */
  int length();
}
