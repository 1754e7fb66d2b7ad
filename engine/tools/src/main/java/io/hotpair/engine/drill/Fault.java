package io.hotpair.engine.drill;

import io.hotpair.engine.harness.Testbed;
import io.hotpair.engine.harness.lab.LinkState;
import io.hotpair.engine.process.CommandException;
import java.util.List;
import java.util.Locale;

/**
 * Something that a drill does to the pair, as {@code ACTION:TARGET}. Targets are roles, and for a
 * link both its ends; one way is from the first to the second.
 */
public record Fault(Action action, List<String> targets, boolean isOneWay) {
  static final String PRIMARY = "primary";
  static final String HOT = "hot";
  static final String WATCHDOG = "watchdog";
  static final String CLIENT = Testbed.CLIENT;
  private static final List<String> ALL = List.of(PRIMARY, HOT, WATCHDOG, CLIENT);

  /** What can be done. */
  public enum Action {
    /** SIGKILL, then a restart. */
    KILL,
    /** SIGSTOP, and SIGCONT after a while. */
    STOP,
    /** SIGKILL again and again, each soon after the restart. */
    STORM,
    /** Nothing arrives. */
    CUT,
    /** Frames are lost. */
    LOSS,
    /** Frames take long. */
    DELAY,
    /** Frames arrive twice. */
    DUPLICATE,
    /** Frames arrive in another order. */
    REORDER;

    /** What it makes of a link; null if it is done to processes. */
    LinkState linkState() {
      return switch (this) {
        case KILL, STOP, STORM -> null;
        case CUT -> LinkState.CUT;
        case LOSS -> LinkState.LOSSY;
        case DELAY -> LinkState.SLOW;
        case DUPLICATE -> LinkState.DUPLICATING;
        case REORDER -> LinkState.REORDERING;
      };
    }
  }

  /** Whether it is done to links, for which the drill needs network namespaces. */
  public boolean isOfLinks() {
    return action.linkState() != null;
  }

  /** Whether a client's process is killed or stopped. */
  boolean isOfClient() {
    return !isOfLinks() && targets.contains(CLIENT);
  }

  public Fault {
    targets = List.copyOf(targets);
  }

  /**
   * Reads one such as {@code kill:primary+watchdog}, {@code cut:primary-hot}, {@code
   * cut:hot>watchdog} (one way), {@code cut:primary} (from all others) or {@code loss:all}.
   */
  public static Fault parse(String text) {
    String[] parts = text.toLowerCase(Locale.ROOT).split(":", -1);
    if (parts.length != 2) {
      throw refused(text, "must be like kill:primary");
    }
    Action action = action(text, parts[0]);
    boolean isOfLinks = action.linkState() != null;
    boolean isOneWay = isOfLinks && parts[1].contains(">");
    String separator = !isOfLinks ? "\\+" : isOneWay ? ">" : "-";
    List<String> targets = List.of(parts[1].split(separator, -1));
    if (isOfLinks && parts[1].equals("all")) {
      return new Fault(action, List.of(), false);
    }
    for (String target : targets) {
      if (!ALL.contains(target)) {
        throw refused(text, "'" + target + "' is not one of " + String.join(", ", ALL));
      }
    }
    boolean isDouble = targets.stream().distinct().count() != targets.size();
    if (isDouble || (isOfLinks && targets.size() > 2)) {
      throw refused(text, "a link needs two different ends, and no process may be named twice");
    }
    return new Fault(action, targets, isOneWay);
  }

  private static Action action(String text, String name) {
    for (Action action : Action.values()) {
      if (action.name().toLowerCase(Locale.ROOT).equals(name)) {
        return action;
      }
    }
    throw refused(
        text,
        "'" + name + "' is not one of kill, stop, storm, cut, loss, delay, duplicate, reorder");
  }

  private static CommandException refused(String text, String why) {
    return new CommandException("--fault " + text + ": " + why);
  }

  @Override
  public String toString() {
    String separator = !isOfLinks() ? "+" : isOneWay ? ">" : "-";
    String names = targets.isEmpty() ? "all" : String.join(separator, targets);
    return action.name().toLowerCase(Locale.ROOT) + ":" + names;
  }
}
