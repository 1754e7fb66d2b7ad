package io.hotpair.engine.flow;

import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Sender;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An operation for a test, with its sender and the queries that precede it. */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record SentOperation(Sender sender, byte[] bytes, List<Query> queries) {
  /** Reads the rest of a source. */
  public static List<SentOperation> allOf(OperationSource source) {
    List<SentOperation> all = new ArrayList<>();
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
    for (int length; (length = source.next(buffer, 0)) != OperationSource.END; ) {
      all.add(
          new SentOperation(
              source.sender(), Arrays.copyOf(buffer.byteArray(), length), source.queries()));
    }
    return all;
  }

  /** Returns a generator's endless output, which is the same in every run. */
  public static Supplier<SentOperation> from(OperationGenerator generator) {
    SplittableRandom random = new SplittableRandom(1);
    SplittableRandom ofQueries = new SplittableRandom(2); // so that queries change no operation
    ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    List<Query> pending = new ArrayList<>();
    return () -> {
      byte[] bytes = copy(buffer, generator.next(random, buffer));
      SentOperation next = new SentOperation(senderOf(generator), bytes, List.copyOf(pending));
      pending.clear();
      int length = generator.nextQuery(ofQueries, buffer);
      if (length != 0) {
        pending.add(new Query(senderOf(generator), copy(buffer, length)));
      }
      return next;
    };
  }

  private static Sender senderOf(OperationGenerator generator) {
    return Objects.requireNonNull(generator.sender(), "the generator's sender() returned null");
  }

  private static byte[] copy(ExpandableArrayBuffer buffer, int length) {
    if (length < 0 || length > buffer.capacity()) {
      throw new FlowException(
          "the generator returned a length of "
              + length
              + ". Return the number of bytes that it wrote");
    }
    return Arrays.copyOf(buffer.byteArray(), length);
  }
}
