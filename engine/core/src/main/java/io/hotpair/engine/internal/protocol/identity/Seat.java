package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A process that was let in, and its home. */
public record Seat(Member member, Home home) {
  /** Null if the process has none of these seats. */
  static Home homeOf(Member member, List<Seat> seats) {
    for (int i = 0; i < seats.size(); i++) {
      if (seats.get(i).member().equals(member)) {
        return seats.get(i).home();
      }
    }
    return null;
  }

  /**
   * At most {@code limit} of the seats, in their original order. Those of needed processes are kept
   * first. The nodes share the remaining room evenly, each with its latest processes, so a node
   * that keeps restarting cannot crowd out another one that is about to join.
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

  /** -1 if the process is needed; otherwise how many processes of its node take precedence. */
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
