package io.hotpair.engine.kernel.model;

/**
 * Ids for all processes whose builds constrain the cluster's wire version. Nodes and observers use
 * their node ids, and watchdogs are numbered after them. A set of ids is a bit mask.
 */
public final class ProcessIds {
  /** The exclusive upper bound of the ids. */
  public static final int LIMIT = Long.SIZE;

  private static final int FIRST_WATCHDOG = 32;
  private static final String WATCHDOG = "watchdog-";

  private ProcessIds() {}

  /** Returns the id of a watchdog, given its zero-based index in the settings. */
  public static int watchdog(int number) {
    return FIRST_WATCHDOG + number;
  }

  /** Returns the process's name as shown in messages. */
  public static String name(int speaker) {
    return speaker < FIRST_WATCHDOG ? "node " + speaker : "watchdog " + (speaker - FIRST_WATCHDOG);
  }

  /** Returns the process's name as typed on the command line. */
  public static String word(int speaker) {
    return speaker < FIRST_WATCHDOG ? "" + speaker : WATCHDOG + (speaker - FIRST_WATCHDOG);
  }

  /**
   * Returns the id of the watchdog named by a {@link #word}, or -1 if the word does not name a
   * watchdog.
   */
  public static int watchdogOf(String word) {
    return word.matches(WATCHDOG + "[0-9]")
        ? watchdog(Integer.parseInt(word.substring(WATCHDOG.length())))
        : -1;
  }
}
