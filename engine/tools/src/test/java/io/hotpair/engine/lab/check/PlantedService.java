package io.hotpair.engine.lab.check;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A deliberately nondeterministic service. Each kind of operation triggers a different mistake. */
@SuppressWarnings("StringCaseLocaleUsage") // the check must detect this mistake
public final class PlantedService implements ReplicatedService {
  /** The mistakes. An operation is a single byte that contains the ordinal. */
  enum Mistake {
    NONE,
    IDENTITY_ORDER,
    TIME_ZONE,
    LOCALE,
    CHARSET,
    PARALLEL_SUM,
    STATIC,
    FORGOTTEN_FIELD,
    RANDOM,
    CLOCK_IN_STATE,
    FAILURE,
    SET_ORDER,
    MAP_ORDER,
    UNREAD_FIELD,
    LONG_READ,
    NEGATIVE_LENGTH
  }

  private static final AtomicLong SURVIVOR = new AtomicLong();

  private Outputs outputs;
  private long forgotten;
  private long unread;
  private long secret;

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs("said");
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    Mistake mistake = Mistake.values()[operation.buffer().getByte(operation.offset())];
    switch (mistake) {
      case STATIC -> outputs.buffer().putLong(0, SURVIVOR.incrementAndGet());
      case CLOCK_IN_STATE -> secret = System.nanoTime();
      case UNREAD_FIELD -> unread++;
      case LONG_READ -> unread += operation.buffer().getLong(operation.offset());
      case NEGATIVE_LENGTH -> {
        return -1;
      }
      default -> outputs.buffer().putLong(0, 0);
    }
    outputs.toStream(1, Long.BYTES);
    return answer.putStringWithoutLengthAscii(0, commit(mistake, operation.timestampNs()));
  }

  private String commit(Mistake mistake, long nowNs) {
    return switch (mistake) {
      case NONE, STATIC, CLOCK_IN_STATE, UNREAD_FIELD, LONG_READ, NEGATIVE_LENGTH -> "";
      case SET_ORDER -> Set.of(1, 2, 3).toString();
      case MAP_ORDER -> Map.of("buy", 1, "sell", 2).toString();
      case IDENTITY_ORDER -> {
        Set<Mistake> all = new HashSet<>(List.of(Mistake.values()));
        yield all.toString();
      }
      case TIME_ZONE ->
          LocalDate.ofInstant(Instant.ofEpochSecond(0, nowNs), ZoneId.systemDefault()).toString();
      case LOCALE -> Integer.toString("title".toUpperCase().codePointAt(1));
      case CHARSET -> Integer.toString("\u00e9".getBytes().length);
      case PARALLEL_SUM ->
          Double.toString(
              IntStream.range(1, 100_000)
                  .parallel()
                  .mapToDouble(i -> 1.0 / i)
                  .reduce(0, Double::sum));
      case FORGOTTEN_FIELD -> Long.toString(++forgotten);
      case RANDOM -> Long.toString(new Random().nextLong());
      case FAILURE -> throw new IllegalStateException("as it was told");
    };
  }

  @Override
  public long digest() {
    return secret;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    frame.putLong(0, unread);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> forgotten = 0);
  }
}
