package io.hotpair.engine.flow;

import java.nio.file.Path;
import java.util.Optional;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Factory methods for {@link OperationSource}. */
public final class FlowSources {
  private static final int GENERATED_SYMBOLS = 8;

  private FlowSources() {}

  /**
   * Opens the source that matches the user's options.
   *
   * @param kind the service that the operations are intended for
   * @param file a file of orders or recorded operations, or empty to generate the operations
   * @param seed the generator's seed, which is ignored if a file is given
   * @param count the number of operations after which the source ends, at least 1
   * @throws FlowException if the file cannot be used, or a file is given for the key-value service
   */
  public static OperationSource open(FlowKind kind, Optional<Path> file, long seed, long count) {
    if (kind == FlowKind.RECORDED) {
      return new LimitedSource(
          new RecordedOperations(
              file.orElseThrow(() ->
                  new FlowException(
                      "this service has no generator. Give a file of operations (--operations),"
                          + " or declare a generator in the jar's META-INF/services"))),
          count);
    }
    if (kind == FlowKind.ORDERS) {
      return file.isPresent() ? orders(file.get(), count) : generatedOrders(seed, count);
    }
    if (file.isPresent()) {
      throw new FlowException(
          file.get()
              + ": a file of orders does not fit the key-value service; leave it out, or"
              + " choose the order book service");
    }
    return generatedKeyValues(seed, count);
  }

  /**
   * Opens a source that reads an order file once. The file holds LOBSTER or NASDAQ ITCH 5.0
   * messages, and may be compressed as .gz or .zip. The format is detected from the content.
   *
   * @throws FlowException if the file cannot be used
   */
  public static OperationSource orders(Path file) {
    return FileSource.open(file, new OrderEncoder(file));
  }

  /**
   * Opens a source that repeats an order file as often as needed, with new order ids in each pass.
   * Between passes, all resting orders are cancelled, as at the end of a trading day.
   *
   * @param count the number of operations after which the source ends, at least 1
   * @throws FlowException if the file cannot be used
   */
  public static OperationSource orders(Path file, long count) {
    return new LimitedSource(new RepeatingSource(file), count);
  }

  /**
   * Generates a realistic order flow for a few symbols.
   *
   * @param seed the same seed produces the same operations
   * @param count the number of operations after which the source ends, at least 1
   */
  public static OperationSource generatedOrders(long seed, long count) {
    return new LimitedSource(new GeneratedOrders(seed, GENERATED_SYMBOLS), count);
  }

  /**
   * Generates limit orders and cancellations for one symbol, like those of a recorded market.
   *
   * @param seed the same seed produces the same operations
   * @param count the number of operations after which the source ends, at least 1
   */
  public static OperationSource quotedOrders(long seed, long count) {
    return new LimitedSource(new QuotedOrders(seed), count);
  }

  /**
   * Wraps a source, and assigns owners to its new orders in rotation.
   *
   * @param orders the source to wrap, which is closed with the returned source
   * @param owners the number of owners, whose ids start at 1
   */
  public static OperationSource owned(OperationSource orders, int owners) {
    return new OwnedOrders(orders, owners);
  }

  /** Wraps a source, and sets {@link OperationSource#isOrderStrict}. */
  public static OperationSource ordered(OperationSource operations, boolean isStrict) {
    return new SourceFilter(operations) {
      @Override
      public int next(MutableDirectBuffer into, int offset) {
        return source.next(into, offset);
      }

      @Override
      public boolean isOrderStrict() {
        return isStrict;
      }
    };
  }

  /**
   * Generates orders that all rest in the book and never match those of {@link #generatedOrders}.
   *
   * @param count the number of operations after which the source ends, at least 1
   */
  public static OperationSource restingOrders(long count) {
    return new LimitedSource(new RestingBook(), count);
  }

  /**
   * Generates key-value operations on a small set of keys.
   *
   * @param seed the same seed produces the same operations. Sources with different seeds never
   *     write the same value.
   * @param count the number of operations after which the source ends, at least 1
   */
  public static OperationSource generatedKeyValues(long seed, long count) {
    return new LimitedSource(new GeneratedKeyValues(seed), count);
  }

  /**
   * Validates the input file for any kind of source before a run starts.
   *
   * @return a warning for the user, or empty if there is none
   * @throws FlowException if the file cannot be used, or a required file is not given
   */
  public static Optional<String> check(FlowKind kind, Optional<Path> file) {
    if (kind == FlowKind.RECORDED) {
      open(kind, file, 1, 1).close();
      return Optional.empty();
    }
    return file.flatMap(orders -> check(orders).remark().map(remark -> orders + ": " + remark));
  }

  /**
   * Reads an entire order file, so that errors are reported before a run starts.
   *
   * @return a summary of the file's content
   * @throws FlowException if the file cannot be used
   */
  public static FlowSummary check(Path file) {
    try (OperationSource source = orders(file)) {
      final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OperationSource.MAX_OPERATION_LENGTH]);
      long operations = 0;
      while (source.next(buffer, 0) != OperationSource.END) {
        operations++;
      }
      return new FlowSummary(operations, source.skipped(), source.altered());
    }
  }
}
