package io.hotpair.gateway;

import org.jspecify.annotations.Nullable;

/** The kinds of query that a client can send. */
enum QueryKind {
  ORDINARY,
  LINEARIZABLE,
  WITH_POSITION,
  FOR_FEED;

  /** Returns the kind that a packet's letter stands for, or null. */
  static @Nullable QueryKind of(byte letter) {
    return switch (letter) {
      case 'O' -> ORDINARY;
      case 'L' -> LINEARIZABLE;
      case 'P' -> WITH_POSITION;
      case 'F' -> FOR_FEED;
      default -> null;
    };
  }
}
