package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.flow.SenderList;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.loading.HexCodec;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.service.Sender;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The operations for a user's service, and what all runs together have done with them. Thread-safe.
 */
public final class UserOperations {
  /** More than one run can use. */
  public static final int MAX_COUNT = 10_000;

  private final List<SentOperation> operations;
  private final String link;
  private final Optional<SnapshotFile> start;
  private final ServiceCodec codec;
  private final CallbackCoverage coverage = new CallbackCoverage();
  private final AtomicLong reached = new AtomicLong();
  private volatile boolean hasStateChanged;
  private volatile String warning = "";

  /** If {@code link} is not empty, all operations arrive over that link. */
  public UserOperations(List<SentOperation> operations, String link) {
    this(operations, link, Optional.empty(), new HexCodec());
  }

  /** Also gives a cluster's snapshot, which replaces the service's empty state. */
  public UserOperations(
      List<SentOperation> operations,
      String link,
      Optional<SnapshotFile> start,
      ServiceCodec codec) {
    this.codec = codec;
    this.start = start;
    SenderList senders = new SenderList();
    operations.forEach(each -> senders.add(each.sender()));
    this.operations = List.copyOf(operations);
    this.link = link;
  }

  public static List<SentOperation> anonymous(List<byte[]> operations) {
    return operations.stream()
        .map(bytes -> new SentOperation(Sender.ANONYMOUS, bytes, List.of()))
        .toList();
  }

  /** Returns the operation that follows {@code applied} others. The list repeats. */
  SentOperation after(long applied) {
    reached.accumulateAndGet(applied + 1, Math::max);
    return operations.get((int) (applied % operations.size()));
  }

  /** Describes the operation with a number from 1 on, as {@code hotpair check} does. */
  String describe(long number) {
    SentOperation sent = operations.get((int) ((number - 1) % operations.size()));
    StringBuilder text = new StringBuilder("operation " + number + " ");
    if (!sent.sender().equals(Sender.ANONYMOUS)) {
      text.append("from ").append(sent.sender()).append(' ');
    }
    codec.describeOperation(new UnsafeBuffer(sent.bytes()), 0, sent.bytes().length, text);
    return text.toString();
  }

  ServiceCodec codec() {
    return codec;
  }

  public boolean hasQueries() {
    return operations.stream().anyMatch(each -> !each.queries().isEmpty());
  }

  List<SentOperation> all() {
    return operations;
  }

  String link() {
    return link;
  }

  Optional<SnapshotFile> start() {
    return start;
  }

  CallbackCoverage coverage() {
    return coverage;
  }

  void onStateChanged() {
    hasStateChanged = true;
  }

  void warn(String text) {
    warning = text;
  }

  /** Returns the reasons why the runs have tested less than they appear to. */
  public List<String> warnings() {
    return Stream.of(coverage.text().orElse(""), warning, hasStateChanged ? "" : StateWatch.WARNING)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** Returns the number of operations in the longest run. */
  public long reached() {
    return reached.get();
  }
}
