package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.Member;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A registration: a registered process and its storage identity. */
public record ProcessRegistration(Member member, StorageIdentity storage) {
  /**
   * Returns a process's storage identity, or null if the process is not in {@code registrations}.
   */
  static StorageIdentity storageOf(Member member, List<ProcessRegistration> registrations) {
    for (int i = 0; i < registrations.size(); i++) {
      if (registrations.get(i).member().equals(member)) {
        return registrations.get(i).storage();
      }
    }
    return null;
  }

  /**
   * Returns at most {@code limit} registrations, in their original order. Registrations that match
   * {@code isNeeded} have priority. The remaining slots are shared evenly among the nodes, and go
   * to each node's latest processes. A node that keeps restarting therefore cannot evict the
   * registration of a node that is about to join.
   */
  public static List<ProcessRegistration> atMost(
      int limit, List<ProcessRegistration> registrations, Predicate<Member> isNeeded) {
    if (registrations.size() <= limit) {
      return List.copyOf(registrations);
    }
    List<ProcessRegistration> chosen =
        registrations.stream()
            .sorted(
                Comparator.comparingLong(
                    registration -> registration.rank(registrations, isNeeded)))
            .limit(limit)
            .toList();
    return registrations.stream().filter(chosen::contains).toList();
  }

  /**
   * Returns this registration's rank for eviction; the highest rank is evicted first. The rank is
   * -1 for a needed process. Otherwise it is the number of newer or needed processes of the same
   * node.
   */
  private long rank(List<ProcessRegistration> registrations, Predicate<Member> isNeeded) {
    if (isNeeded.test(member)) {
      return -1;
    }
    return registrations.stream()
        .map(ProcessRegistration::member)
        .filter(other -> other.nodeId() == member.nodeId())
        .filter(other -> other.incarnation() > member.incarnation() || isNeeded.test(other))
        .count();
  }
}
