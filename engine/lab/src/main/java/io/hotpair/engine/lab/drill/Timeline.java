package io.hotpair.engine.lab.drill;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints one component's events as a readable timeline. */
record Timeline(Screen screen, PairSite site) {
  private static final double NS_PER_MS = 1e6;

  /**
   * The names of the events that are printed for a system with several components. Only events that
   * determine which nodes serve are included.
   */
  private static final Set<String> OF_SYSTEM =
      Set.of("granted", "sequencing", "divergence", "registerFailed", "refused");

  /**
   * Prints the time at which answers resumed after a kill. Prints nothing if a watchdog was killed,
   * because that does not interrupt the answers.
   */
  void onGap(FailoverGap each) {
    if (each.gap().isKnown() && !each.failover().kill().isWatchdog()) {
      String node = site.letterOf(each.gap().nodeId());
      double ms = each.firstAnswerMicros() / 1_000;
      screen.step(
          each.gap().toNs(),
          "resumed",
          String.format(
              Locale.ROOT, "%safter %.1f ms, with answers from %s", site.prefix(), ms, node));
      print(
          each.gap().toNs(),
          "answers",
          String.format(
              Locale.ROOT,
              "resume from %s, %.1f ms after the kill; longest gap %.1f ms",
              node,
              ms,
              each.gapMicros() / 1_000));
    }
  }

  /** Prints that a killed process is part of the cluster again. */
  void onRejoined(Failover failover) {
    screen.step(
        failover.hotAtNs(),
        "rejoined",
        String.format(
            Locale.ROOT,
            "%s%s, %.1f s after the kill",
            site.prefix(),
            site.titleOf(failover.kill().process()),
            (failover.hotAtNs() - failover.killedAtNs()) / 1e9));
  }

  /** Prints that the watchdog has removed a node that the drill had left alone. */
  void onUnplannedRemoval(LoggedEvent grant, int nodeId, boolean wasPrimary) {
    String effect =
        wasPrimary
            ? "failover from " + letter(nodeId) + " to " + letter(grant.number("primary"))
            : "removal of the standby " + letter(nodeId);
    screen.step(
        grant.atNs(), "unplanned", site.prefix() + effect + ", which no kill or fault caused");
  }

  void onEvent(LoggedEvent event) {
    if (site.component().isEmpty() || OF_SYSTEM.contains(event.name())) {
      describe(event).ifPresent(text -> print(event.atNs(), event.name(), text));
    }
  }

  private Optional<String> describe(LoggedEvent event) {
    String self = site.titleOf(event.source());
    return Optional.ofNullable(
        switch (event.name()) {
          case "suspected" ->
              timeoutMs(event) == 0
                  ? node(event) + ": its process has exited"
                  : String.format(
                      Locale.ROOT,
                      "%s: silent for %.1f ms (timeout %.1f ms)",
                      node(event),
                      event.number("silentNs") / NS_PER_MS,
                      timeoutMs(event));
          case "cleared" ->
              String.format(
                  Locale.ROOT,
                  "%s was alive, but silent for %.1f ms",
                  node(event),
                  event.number("silentNs") / NS_PER_MS);
          case "stuck" ->
              node(event) + " sends heartbeats but makes no progress (" + event.text("why") + ")";
          case "granted" ->
              String.format(
                  Locale.ROOT,
                  "view %s (%s): %s primary, members %s, epoch %s",
                  shortForm(event, "version"),
                  event.text("why").toLowerCase(Locale.ROOT).replace('_', ' '),
                  letter(event.number("primary")),
                  members(event),
                  shortForm(event, "epoch"));
          case "sequencing" ->
              self
                  + " is primary: epoch "
                  + shortForm(event, "epoch")
                  + " starts at record "
                  + event.number("firstSequence");
          case "replayed" ->
              self + " replayed its journal to record " + event.number("lastSequence");
          case "cut" ->
              self
                  + " truncated its journal from record "
                  + event.number("formerLastSequence")
                  + " to "
                  + event.number("lastSequence");
          case "recovered" -> self + " opened its journal: " + event.number("held") + " records";
          case "letIn" ->
              PairObserver.nodeOf(event.source()) < 0
                  ? null
                  : self + " registered as incarnation " + event.number("incarnation");
          case "view" -> roleOf(event, self);
          case "waitingFor" ->
              letters(event.fields().get("nodes")) + " (" + NoticeCode.of(event.text("why")) + ")";
          case "allSilent" ->
              String.format(
                  Locale.ROOT,
                  "the watchdog has had no heartbeat from any node for %.0f ms",
                  event.number("silentNs") / NS_PER_MS);
          case "divergence", "registerFailed", "refused" -> self + ": " + event.fields();
          default -> null;
        });
  }

  private static String roleOf(LoggedEvent event, String self) {
    return switch (event.text("role")) {
      case "CATCHING_UP" -> self + " is catching up in view " + shortForm(event, "version");
      case "OBSERVER" -> self + " is an observer in view " + shortForm(event, "version");
      case "HOT" -> self + " is a hot standby in view " + shortForm(event, "version");
      default -> null;
    };
  }

  private static String shortForm(LoggedEvent event, String key) {
    return ViewNumbers.format(event.number(key));
  }

  private static double timeoutMs(LoggedEvent event) {
    return event.number("patienceNs") / NS_PER_MS;
  }

  private String node(LoggedEvent event) {
    return letter(event.number("node"));
  }

  private String letter(long nodeId) {
    return nodeId < 0 ? "nobody" : site.letterOf((int) nodeId);
  }

  private String members(LoggedEvent event) {
    if (!(event.fields().get("members") instanceof Map<?, ?> members)) {
      return "?";
    }
    return letters(members.keySet());
  }

  private String letters(Object nodeIds) {
    return nodeIds instanceof Collection<?> ids
        ? ids.stream()
            .map(id -> letter(Long.parseLong(id.toString())))
            .collect(Collectors.joining("+"))
        : "?";
  }

  private void print(long atNs, String what, String text) {
    screen.event(atNs, what, site.prefix() + text);
  }
}
