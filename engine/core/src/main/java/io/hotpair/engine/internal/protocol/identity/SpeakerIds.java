package io.hotpair.engine.internal.protocol.identity;

/**
 * Numbers for all processes that have a say in the pair's version of the wire: nodes and observers
 * have their ids, and watchdogs stand behind them. Sets of them have one bit for each.
 */
public final class SpeakerIds {
  /** Above every number. */
  public static final int LIMIT = Long.SIZE;

  private static final int FIRST_WATCHDOG = 32;
  private static final String WATCHDOG = "watchdog-";

  private SpeakerIds() {}

  /** Of a watchdog, which counts from 0 in the order of the settings. */
  public static int watchdog(int number) {
    return FIRST_WATCHDOG + number;
  }

  /** As operators read it. */
  public static String name(int speaker) {
    return speaker < FIRST_WATCHDOG ? "node " + speaker : "watchdog " + (speaker - FIRST_WATCHDOG);
  }

  /** As operators type it. */
  public static String word(int speaker) {
    return speaker < FIRST_WATCHDOG ? "" + speaker : WATCHDOG + (speaker - FIRST_WATCHDOG);
  }

  /** The watchdog that a {@link #word} names; -1 if it names none. */
  public static int watchdogOf(String word) {
    return word.matches(WATCHDOG + "[0-9]")
        ? watchdog(Integer.parseInt(word.substring(WATCHDOG.length())))
        : -1;
  }
}
