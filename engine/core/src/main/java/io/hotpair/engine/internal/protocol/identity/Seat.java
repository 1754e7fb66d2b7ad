package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;
import java.util.List;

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
}
