package io.hotpair.engine.internal.protocol.identity;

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
   * Returns at most {@code limit} registrations, in their original order. Registrations of needed
   * processes are kept first. The remaining room is shared evenly among the nodes, and goes to each
   * node's latest processes. A node that keeps restarting therefore cannot crowd out a node that is
   * about to join.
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
   * Returns -1 if the process is needed, or else the number of its node's processes that take
   * precedence.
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
