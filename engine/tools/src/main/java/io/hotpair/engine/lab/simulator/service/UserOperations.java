package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.flow.SenderList;
import io.hotpair.engine.process.StateWatch;
import io.hotpair.engine.service.Sender;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The operations for a user's service, and what all runs together have done with them. Thread-safe.
 */
public final class UserOperations {
  /** More than one run can use. */
  public static final int MAX_COUNT = 10_000;

  /** An operation and its sender. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  public record Sent(Sender sender, byte[] bytes) {}

  private final List<Sent> operations;
  private final String link;
  private final AtomicLong reached = new AtomicLong();
  private volatile boolean hasStateChanged;
  private volatile String warning = "";

  /** If {@code link} is not empty, all operations arrive over that link. */
  public UserOperations(List<Sent> operations, String link) {
    SenderList senders = new SenderList();
    operations.forEach(each -> senders.add(each.sender()));
    this.operations = List.copyOf(operations);
    this.link = link;
  }

  public static List<Sent> anonymous(List<byte[]> operations) {
    return operations.stream().map(bytes -> new Sent(Sender.ANONYMOUS, bytes)).toList();
  }

  /** Returns the operation that follows {@code applied} others. The list repeats. */
  Sent after(long applied) {
    reached.accumulateAndGet(applied + 1, Math::max);
    return operations.get((int) (applied % operations.size()));
  }

  String link() {
    return link;
  }

  void onStateChanged() {
    hasStateChanged = true;
  }

  void warn(String text) {
    warning = text;
  }

  /** Returns the reasons why the runs have tested less than they appear to. */
  public List<String> warnings() {
    return Stream.of(warning, hasStateChanged ? "" : StateWatch.WARNING)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** Returns the number of operations in the longest run. */
  public long reached() {
    return reached.get();
  }
}
