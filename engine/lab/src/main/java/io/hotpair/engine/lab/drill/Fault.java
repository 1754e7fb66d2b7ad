package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.network.HostFaults;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.process.CommandException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fault that a drill injects, written as {@code ACTION:TARGET}.
 *
 * @param targets the affected roles. For a fault on one link, these are the link's two ends.
 * @param isOneWay whether the fault affects only traffic from the first target to the second
 */
public record Fault(Action action, List<String> targets, boolean isOneWay) {
  static final String PRIMARY = "primary";
  static final String HOT = "hot";
  static final String WATCHDOG = "watchdog";
  static final String CLIENT = Testbed.CLIENT;
  private static final List<String> ALL = List.of(PRIMARY, HOT, WATCHDOG, CLIENT);

  /** The kind of fault. */
  public enum Action {
    /** Sends SIGKILL, then restarts the process. */
    KILL,
    /** Sends SIGSTOP, then SIGCONT when the fault ends. */
    STOP,
    /**
     * Kills the process repeatedly with SIGKILL. Each kill comes soon after the process has
     * restarted.
     */
    STORM,
    /** Drops all frames. */
    CUT,
    /** Drops some frames. */
    LOSS,
    /** Delays frames. */
    DELAY,
    /** Duplicates frames. */
    DUPLICATE,
    /** Reorders frames. */
    REORDER,
    /** Removes the route, so that sends fail. */
    UNROUTE,
    /** Sets a host's interface down. */
    DOWN,
    /** Removes a host's interface, and creates it again when the fault ends. */
    RECREATE,
    /** Rejects packets in the hosts' firewalls. */
    REJECT,
    /** Silently drops large frames. */
    MTU,
    /** Limits the rate to less than the load needs. */
    THROTTLE,
    /** Cuts and restores links repeatedly. */
    FLAP;

    private boolean isOfLinks() {
      return this != KILL && this != STOP && this != STORM;
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns whether this is a network fault. Network faults need network namespaces. */
  public boolean isOfLinks() {
    return action.isOfLinks();
  }

  /** Returns whether this fault kills or stops a client process. */
  public boolean isOfClient() {
    return !isOfLinks() && targets.contains(CLIENT);
  }

  /** Returns why this machine cannot inject the fault, or an empty result if it can. */
  public Optional<String> whyUnavailable() {
    Optional<String> why = isOfLinks() ? NetworkLab.whyUnavailable() : Optional.empty();
    return action == Action.REJECT ? why.or(HostFaults::whyNoFirewall) : why;
  }

  public Fault {
    targets = List.copyOf(targets);
  }

  /**
   * Parses a fault. Examples are {@code kill:primary+watchdog}, {@code cut:primary-hot}, {@code
   * cut:hot>watchdog} (one direction), {@code cut:primary} (isolates the primary) and {@code
   * loss:all}.
   */
  public static Fault parse(String text) {
    String[] parts = text.toLowerCase(Locale.ROOT).split(":", -1);
    if (parts.length != 2) {
      throw refused(text, "must be like kill:primary");
    }
    Action action = action(text, parts[0]);
    boolean isOfLinks = action.isOfLinks();
    boolean isOneWay = isOfLinks && parts[1].contains(">");
    String separator = !isOfLinks ? "\\+" : isOneWay ? ">" : "-";
    List<String> targets = List.of(parts[1].split(separator, -1));
    if ((action == Action.DOWN || action == Action.RECREATE) && !ALL.contains(parts[1])) {
      throw refused(text, "name one host, as in " + action.word() + ":hot");
    }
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
      if (action.word().equals(name)) {
        return action;
      }
    }
    List<String> words = Stream.of(Action.values()).map(Action::word).toList();
    throw refused(text, "'" + name + "' is not one of " + String.join(", ", words));
  }

  private static CommandException refused(String text, String why) {
    return new CommandException("--fault " + text + ": " + why);
  }

  @Override
  public String toString() {
    String separator = !isOfLinks() ? "+" : isOneWay ? ">" : "-";
    String names = targets.isEmpty() ? "all" : String.join(separator, targets);
    return action.word() + ":" + names;
  }
}
