package io.hotpair.engine.service;

import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;

/**
 * Generates test operations for a service, so that the {@code hotpair} commands can run the service
 * without an input file.
 *
 * <p>An implementation needs a public no-argument constructor. Register it in the service's jar
 * under {@code META-INF/services}, in a file named after this interface.
 */
@FunctionalInterface
public interface OperationGenerator {
  /**
   * Generates the next operation. Over time, a generator should produce every kind of operation,
   * and the service should accept most of them.
   *
   * @param random the only source of randomness to use, so that a run can be reproduced.
   * @param operation an expandable buffer. Write the operation at index 0.
   * @return the length of the operation in bytes, 1 or more.
   */
  int next(RandomGenerator random, MutableDirectBuffer operation);

  /**
   * Returns the sender of the operation that {@link #next} has just generated. The tools keep the
   * order of the operations, also across senders.
   *
   * @return the default is {@link Sender#ANONYMOUS}.
   */
  default Sender sender() {
    return Sender.ANONYMOUS;
  }
}
