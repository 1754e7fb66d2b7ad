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
   * Generates a query, or declines to. The tools call this method once after each {@link #next}.
   * The default implementation generates no queries.
   *
   * @param random the only source of randomness to use, so that a run can be reproduced.
   * @param query an expandable buffer. Write the query at index 0.
   * @return the length of the query in bytes, or 0 for no query.
   */
  default int nextQuery(RandomGenerator random, MutableDirectBuffer query) {
    return 0;
  }

  /**
   * Returns the sender of the operation or query that was generated last. The tools keep the order
   * of each sender's operations.
   *
   * @return the default is {@link Sender#ANONYMOUS}.
   */
  default Sender sender() {
    return Sender.ANONYMOUS;
  }
}
