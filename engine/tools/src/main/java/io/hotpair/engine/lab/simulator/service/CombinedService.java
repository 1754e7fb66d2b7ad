package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.ServiceBuffer;
import io.hotpair.engine.kernel.state.ServiceInput;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongLongConsumer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs a user's service (the guest) alongside the simulator's service. The guest's answers, outputs
 * and digests are combined into one hash, which must be equal on all nodes.
 */
public final class CombinedService implements ReplicatedService {

  private final ReplicatedService own;
  private final ReplicatedService userService;
  private final UserService supply;
  private final Observer observer;

  private final ServiceInput input = new ServiceInput();
  private final ServiceBuffer answer = ServiceBuffer.forAnswers(error -> {});
  private final ServiceBuffer said = ServiceBuffer.forOutputs();
  private final List<String> mistakes = new ArrayList<>();

  /** The last output number of each stream to which the user's service has published. */
  private final NavigableMap<Long, Long> numbers = new TreeMap<>();

  private UserTimers timers;
  private long hash;

  /** Receives the hash of the user's service after each operation. */
  @FunctionalInterface
  public interface Observer {
    void onApplied(long sequence, long userHash);
  }

  /**
   * The context that is passed to the user's service. The service's outputs are added to a hash
   * instead of being sent.
   */
  private final class UserContext implements ServiceContext, Outputs {
    private final ServiceContext context;
    private int streamCount;

    UserContext(ServiceContext context) {
      this.context = context;
    }

    @Override
    public void scheduleTimer(long correlationId, long deadlineNs) {
      timers.schedule(correlationId, deadlineNs);
    }

    @Override
    public boolean cancelTimer(long correlationId) {
      return timers.cancel(correlationId);
    }

    @Override
    public String link(long sessionId) {
      return context.link(sessionId);
    }

    @Override
    public String sessionName(long sessionId) {
      return context.sessionName(sessionId);
    }

    @Override
    public String clientKey(long sessionId) {
      return context.clientKey(sessionId);
    }

    @Override
    public boolean closeSession(long sessionId) {
      return context.closeSession(sessionId);
    }

    @Override
    public Outputs outputs(String... streams) {
      streamCount = streams.length;
      return this;
    }

    @Override
    public MutableDirectBuffer buffer() {
      return said;
    }

    @Override
    public long toOwner(long owner, int length) {
      require(owner >= 0, "owner " + owner + ": 0 or more");
      return say(owner, length);
    }

    @Override
    public long toStream(int stream, int length) {
      require(
          stream >= 1 && stream <= streamCount,
          "stream " + stream + ": the service named 1 to " + streamCount + " at its start");
      return say(-stream, length);
    }

    private static void require(boolean isInRange, String what) {
      if (!isInRange) {
        throw new IllegalArgumentException(what);
      }
    }

    private long say(long to, int length) {
      require(
          length >= 0 && length <= MAX_LENGTH,
          "an output of " + length + " bytes: 0 to " + MAX_LENGTH + "; say it in parts");
      hash = Mix.of(Mix.of(hash, to), said.content(), 0, length);
      return numbers.merge(to, 1L, Long::sum);
    }
  }

  public CombinedService(ReplicatedService own, UserService supply, Observer observer) {
    this.own = own;
    this.supply = supply;
    this.observer = observer;
    userService = supply.create();
    input.watch(mistakes::add);
  }

  @Override
  public int rulesVersion() {
    return own.rulesVersion();
  }

  @Override
  public void onRulesVersion(int version) {
    own.onRulesVersion(version);
  }

  @Override
  public void onStart(ServiceContext context) {
    own.onStart(context);
    timers = new UserTimers(context);
    call(
        () -> {
          userService.onStart(new UserContext(context));
          said.keepAsTemplate();
          userService.onRulesVersion(userService.rulesVersion());
        });
  }

  @Override
  public int onOperation(Operation carrier, MutableDirectBuffer into) {
    int length = own.onOperation(carrier, into);
    byte[] bytes = supply.operations().get((int) (carrier.sequence() % supply.operations().size()));
    Operation operation =
        new BytesOperation(carrier.possibleRepeat())
            .wrap(new UnsafeBuffer(bytes), 0, bytes.length)
            .at(carrier.sequence(), carrier.timestampNs())
            .by(carrier.sessionId(), carrier.clientSequence());
    call(
        () -> {
          // Read the hash only now, because the guest's outputs have changed it.
          int answerLength = answerOf(input.of(operation));
          if (answer.acceptLength(answerLength)) {
            hash = Mix.of(hash, answer.content(), 0, answerLength);
          } else {
            mistakes.add("returns " + answerLength + " as the length of an answer");
          }
        });
    hash = Mix.of(hash, userService.digest());
    observer.onApplied(carrier.sequence(), hash);
    return length;
  }

  @Override
  public int onFailedOperation(
      Operation carrier, RuntimeException failure, MutableDirectBuffer into) {
    return own.onFailedOperation(carrier, failure, into);
  }

  @Override
  public String name() {
    return own.name();
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer into) {
    return own.onQuery(sessionId, query, offset, length, into);
  }

  /**
   * Applies an operation to the user's service as a replica would, and returns the answer's length.
   */
  private int answerOf(Operation offered) {
    try {
      return userService.onOperation(offered, answer);
    } catch (RuntimeException e) {
      return userService.onFailedOperation(offered, e, answer);
    }
  }

  /**
   * Runs a callback with clean buffers. Fails the run if the callback misuses them, or throws an
   * exception that would stop a real replica.
   */
  private void call(Runnable callback) {
    answer.reset();
    said.reset();
    try {
      callback.run();
    } catch (RuntimeException e) {
      throw new Violation("the-service-goes-on", "the service has failed: " + e, e);
    }
    if (!mistakes.isEmpty()) {
      throw new Violation("the-service-keeps-its-bounds", "the service " + mistakes.get(0));
    }
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    if (correlationId != UserTimers.ID) {
      own.onTimer(correlationId, timestampNs);
    } else {
      timers.fire(timestampNs).ifPresent(id -> call(() -> userService.onTimer(id, timestampNs)));
    }
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    own.onSessionOpen(sessionId, timestampNs);
    call(() -> userService.onSessionOpen(sessionId, timestampNs));
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    own.onSessionClose(sessionId, timestampNs);
    call(() -> userService.onSessionClose(sessionId, timestampNs));
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    own.onSessionClose(sessionId, timestampNs, reason);
    call(() -> userService.onSessionClose(sessionId, timestampNs, reason));
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    own.onSessionNamed(sessionId, name, timestampNs);
    call(() -> userService.onSessionNamed(sessionId, name, timestampNs));
  }

  @Override
  public long digest() {
    return Mix.of(own.digest(), hash);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    own.writeSnapshot(output);

    UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    frame.putLong(0, hash);
    output.frame(frame, 0, Long.BYTES);
    writePairs(output, pairs -> numbers.forEach(pairs::accept));
    writePairs(output, timers::forEach);
    userService.writeSnapshot(output);
  }

  private static void writePairs(SnapshotOutput output, Consumer<LongLongConsumer> source) {
    ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
    MutableInteger length = new MutableInteger(1); // a frame must not be empty

    source.accept(
        (key, value) -> {
          frame.putLong(length.getAndAdd(Long.BYTES), key);
          frame.putLong(length.getAndAdd(Long.BYTES), value);
        });
    output.frame(frame, 0, length.get());
  }

  @Override
  public void readSnapshot(SnapshotInput snapshot) {
    own.readSnapshot(snapshot);

    snapshot.poll((frame, offset, length) -> hash = frame.getLong(offset));
    numbers.clear();
    readPairs(snapshot, numbers::put);
    timers.clear();
    readPairs(snapshot, timers::restore);
    userService.readSnapshot(snapshot);
  }

  @Override
  public void onInstanceDiscarded() {
    supply.discard(userService);
  }

  private static void readPairs(SnapshotInput input, LongLongConsumer target) {
    input.poll(
        (frame, offset, length) -> {
          for (int at = offset + 1; at < offset + length; at += 2 * Long.BYTES) {
            target.accept(frame.getLong(at), frame.getLong(at + Long.BYTES));
          }
        });
  }
}
