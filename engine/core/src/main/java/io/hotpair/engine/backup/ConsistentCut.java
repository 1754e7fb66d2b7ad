package io.hotpair.engine.backup;

import io.hotpair.engine.config.SystemSettings.Link;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Chooses mutually consistent restore points for the components of a system.
 *
 * <p>A link feeds the outputs of one component (the sender) to another component (the receiver).
 * Each component is backed up at a slightly different moment. The receiver's backup may therefore
 * contain an output that the sender's backup has not produced yet. The receiver's restore point
 * then moves back to the latest point at which the sender has the link's position, which may in
 * turn move other components back.
 *
 * <p>A sender that is ahead of its receiver is harmless, provided that the sender still has the
 * undelivered outputs. The link delivers them after the restore (O9).
 *
 * <p>A link that was stopped in the original system is restored as it was, with a warning, and
 * stops again. A consistent point would cost the receiver all operations since the stop.
 */
final class ConsistentCut {
  private final Map<String, RestorePoint> points;
  private final LinkEnds ends;
  private final Consumer<String> onWarning;

  private ConsistentCut(
      Map<String, RestorePoint> wanted, LinkEnds ends, Consumer<String> onWarning) {
    points = new LinkedHashMap<>(wanted);
    this.ends = ends;
    this.onWarning = onWarning;
  }

  /**
   * Returns consistent restore points, keyed by component. Each point is as late as possible, but
   * no later than the component's point in {@code wanted}.
   */
  static Map<String, RestorePoint> of(
      Map<String, RestorePoint> wanted,
      List<Link> links,
      Function<String, List<String>> streams,
      Consumer<String> onWarning) {
    ConsistentCut cut = new ConsistentCut(wanted, new LinkEnds(streams), onWarning);
    cut.moveReceiversBack(links.stream().filter(link -> !cut.hasDiverged(link)).toList());
    links.forEach(cut::keepUndeliveredOutputs);
    return cut.points;
  }

  /**
   * Returns whether the receiver has applied outputs that the sender has lost. The sender is then
   * in a later epoch or another lineage, unlike a sender whose backup only ends too early.
   */
  private boolean hasDiverged(Link link) {
    RestorePoint sender = points.get(link.from());
    Delivered position = delivered(link);
    SentStream sent = ends.sent(link, sender);
    return !sent.has(position)
        && (sent.isOfOtherLineage(position)
            || (position.epoch() != 0 && position.epoch() < sender.epoch()));
  }

  private void moveReceiversBack(List<Link> links) {
    while (true) { // points only move back, so this ends
      Link link = links.stream().filter(it -> !isConsistent(it)).findFirst().orElse(null);
      if (link == null) {
        return;
      }
      RestorePoint receiver = points.get(link.to());
      long limit =
          Math.min(ends.latestWithin(sent(link), link, receiver), firstUnknownMove(link) - 1);
      points.put(
          link.to(),
          RestorePoint.find(receiver.backup(), receiver.manifest(), limit, Long.MAX_VALUE)
              .orElseThrow(() -> inconsistent(link, link.from())));
    }
  }

  private boolean isConsistent(Link link) {
    return sent(link).has(delivered(link))
        && points.get(link.to()).sequence() < firstUnknownMove(link);
  }

  private long firstUnknownMove(Link link) {
    return ends.firstMoveUnknownTo(points.get(link.from()), link, points.get(link.to()));
  }

  /** Extends the restore of a link's sender to the outputs that the link has not delivered yet. */
  private void keepUndeliveredOutputs(Link link) {
    if (!isConsistent(link)) {
      onWarning.accept(LinkWarnings.stillDiverged(link));
      keepOutputsFrom(link, 1); // the operator may resume the link at any output
      return;
    }
    long next = delivered(link).number() + 1;
    OptionalLong position = sent(link).logPositionFor(next);
    // A link that has delivered nothing starts wherever the sender's log starts.
    if (position.isEmpty() && next > 1) {
      // If the receiver still lacked the outputs long after their time, its link was stuck.
      if (points.get(link.to()).currentUntilNs() < points.get(link.from()).outputsSinceNs()) {
        throw inconsistent(link, link.to());
      }
      onWarning.accept(LinkWarnings.outputsDeleted(link, next));
    }
    keepOutputsFrom(link, position.orElse(1));
  }

  private void keepOutputsFrom(Link link, long position) {
    points.put(link.from(), points.get(link.from()).needingOutput(position));
  }

  private SentStream sent(Link link) {
    return ends.sent(link, points.get(link.from()));
  }

  private Delivered delivered(Link link) {
    return ends.delivered(link, points.get(link.to()));
  }

  private static BackupException inconsistent(Link link, String lagging) {
    return BackupException.refusal(
        "The backups of '%s' and '%s' have no moment in common at or before the restore point: that"
            + " of '%s' is too old for the link %s. Nothing was written. Use backups of the same"
            + " period, or choose another time. To accept that the link stops, restore each"
            + " component with --component.",
        link.from(), link.to(), lagging, link.source());
  }
}
