package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds each node process's latest response to a standby watchdog's poll. The table keeps only a
 * few processes per node, because nodes may restart any number of times. A running process responds
 * several times a second, so an evicted entry soon returns.
 */
public final class Promises {
  /**
   * The maximum number of processes that are kept for one node. It allows for the running process,
   * duplicates started by mistake, and their predecessors.
   */
  public static final int MAX_PER_NODE = 4;

  private final Map<Long, Answer> byProcess = new TreeMap<>();
  private final long freshNs;

  /** A promise and the time when it was received. */
  public record Answer(Promise promise, long atNs) {
    public RegistrationRequest request() {
      return promise.request();
    }

    public View view() {
      return promise.kept().view();
    }

    /**
     * Returns the process that responded. The incarnation is 0 if the process is not registered.
     */
    public Member process() {
      return new Member(request().nodeId(), request().incarnation());
    }
  }

  /**
   * Creates an empty table. A process counts as running for {@code freshNs} after its last
   * response.
   */
  public Promises(long freshNs) {
    this.freshNs = freshNs;
  }

  public void add(Promise promise, long nowNs) {
    int nodeId = promise.request().nodeId();
    Answer added = new Answer(promise, nowNs);
    byProcess.put(promise.request().processId(), added);
    List<Answer> earlier =
        all().stream()
            .filter(answer -> answer.request().nodeId() == nodeId && !answer.equals(added))
            .sorted(Comparator.comparingLong(answer -> answer.atNs() - nowNs))
            .toList();
    if (earlier.size() >= MAX_PER_NODE) {
      Answer evicted =
          earlier.stream().filter(this::isRedundant).findFirst().orElse(earlier.get(0));
      byProcess.remove(evicted.request().processId());
    }
  }

  /**
   * Returns whether a poll response can be evicted without changing which promises a takeover
   * needs. The table must keep the highest stored view, and any node that is being added to that
   * view (W3).
   */
  private boolean isRedundant(Answer answer) {
    long version = answer.view().version();
    Member newcomer = answer.promise().newcomer();
    for (Answer other : all()) {
      boolean isEquivalent =
          other.view().version() == version
              && !other.equals(answer)
              && (newcomer == null || newcomer.equals(other.promise().newcomer()));
      if (isEquivalent || other.promise().kept().isAfter(answer.promise().kept())) {
        return true;
      }
    }
    return false;
  }

  public Collection<Answer> all() {
    return byProcess.values();
  }

  public boolean isFresh(Answer answer, long nowNs) {
    return nowNs - answer.atNs() <= freshNs;
  }

  public boolean anyFresh(Predicate<Answer> condition, long nowNs) {
    return all().stream().anyMatch(answer -> isFresh(answer, nowNs) && condition.test(answer));
  }

  /** Returns the registration requests of a node's running processes. */
  public Stream<RegistrationRequest> running(int nodeId, long nowNs) {
    return all().stream()
        .filter(answer -> answer.request().nodeId() == nodeId && isFresh(answer, nowNs))
        .map(Answer::request);
  }
}
