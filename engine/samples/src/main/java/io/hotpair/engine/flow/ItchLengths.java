package io.hotpair.engine.flow;

import java.util.stream.IntStream;

/** Lengths of the messages of NASDAQ TotalView-ITCH 5.0, by type. */
final class ItchLengths {
  /** The value that {@link #length} returns for an unknown message type. */
  static final int UNKNOWN = 0;

  static final int MAX_LENGTH = 50;

  /** No text resembles this many messages by chance. */
  private static final int SAMPLE_MESSAGES = 5;

  static final int SAMPLE_LENGTH = SAMPLE_MESSAGES * MAX_LENGTH;

  private ItchLengths() {}

  /** Returns whether a file starts with messages that have no length prefixes. */
  static boolean areOmitted(byte[] start, int available) {
    int end = Math.min(available, SAMPLE_LENGTH);
    int at = 0;
    int messages = 0;
    for (; at < end && length(start[at]) != UNKNOWN; messages++) {
      at += length(start[at]);
    }
    boolean isWhole = messages >= SAMPLE_MESSAGES || at == end;
    return isWhole && IntStream.range(0, end).anyMatch(i -> start[i] == 0);
  }

  static int length(int type) {
    return switch (type) {
      case 'S', 'W' -> 12;
      case 'D', 'B' -> 19;
      case 'Y', 'N' -> 20;
      case 'h' -> 21;
      case 'X' -> 23;
      case 'H' -> 25;
      case 'L' -> 26;
      case 'K' -> 28;
      case 'E' -> 31;
      case 'V', 'J', 'U' -> 35;
      case 'A', 'C' -> 36;
      case 'R' -> 39;
      case 'F', 'Q' -> 40;
      case 'P' -> 44;
      case 'O' -> 48;
      case 'I' -> MAX_LENGTH;
      default -> UNKNOWN;
    };
  }
}
