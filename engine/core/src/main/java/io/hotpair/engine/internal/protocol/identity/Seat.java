package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A registration: a registered process and its storage identity. */
public record Seat(Member member, Home home) {
  /** Returns a process's storage identity, or null if the process is not in {@code seats}. */
  static Home homeOf(Member member, List<Seat> seats) {
    for (int i = 0; i < seats.size(); i++) {
      if (seats.get(i).member().equals(member)) {
        return seats.get(i).home();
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
  public static List<Seat> atMost(int limit, List<Seat> seats, Predicate<Member> isNeeded) {
    if (seats.size() <= limit) {
      return List.copyOf(seats);
    }
    List<Seat> chosen =
        seats.stream()
            .sorted(Comparator.comparingLong(seat -> seat.rank(seats, isNeeded)))
            .limit(limit)
            .toList();
    return seats.stream().filter(chosen::contains).toList();
  }

  /**
   * Returns -1 if the process is needed, or else the number of its node's processes that take
   * precedence.
   */
  private long rank(List<Seat> seats, Predicate<Member> isNeeded) {
    if (isNeeded.test(member)) {
      return -1;
    }
    return seats.stream()
        .map(Seat::member)
        .filter(other -> other.nodeId() == member.nodeId())
        .filter(other -> other.incarnation() > member.incarnation() || isNeeded.test(other))
        .count();
  }
}
