package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.recovery.Deliveries.Delivery;
import java.io.IOException;
import java.util.List;

/** Compares the real link with the model: it delivers everything, or stops for a reason (K1). */
final class Link {
  private static final String STOPPED = "linkStopped";

  final LinkModel model = new LinkModel();
  private final Site source;
  private final Cluster target;

  /** The position at which the link last ran. The source must keep all later outputs (K2). */
  private int released;

  private boolean isStopped;
  private long justifiedStops;

  Link(Site source, Cluster target) {
    this.source = source;
    this.target = target;
  }

  /** Returns whether the last {@link #catchUp} has found the link stopped. */
  boolean isStopped() {
    return isStopped;
  }

  /** Waits until the target's primary has applied all outputs, or has stopped as it must. */
  void catchUp() throws IOException {
    List<Long> outputs = source.traffic().outputs();
    int position = model.position();
    boolean isDiverged = model.shared(outputs) < position;
    NodeHost primary =
        target.awaitValue(
            isDiverged
                ? "the link stops, because the source has lost output " + position
                : "the link delivers the outputs from " + (position + 1) + " to " + outputs.size(),
            () ->
                target
                    .runningPrimary()
                    .filter(node ->
                        reportsStop(node)
                            || (!isDiverged && model.isComplete(applied(node), outputs))));
    isStopped = isDiverged || !model.isComplete(applied(primary), outputs);
    if (!isStopped) {
      model.advance(applied(primary), outputs, firstNewOutput(applied(primary)));
      released = model.position();
    } else if (!isDiverged) {
      int deleted = deletedOutputs();
      String notices = primary.log().notices().toString();
      assertTrue(deleted > position, "the source has output " + (position + 1) + ": " + notices);
      assertTrue(deleted <= released, "the source has deleted unconfirmed outputs: " + notices);
    }
  }

  /** A link at position 0 counts as new, and starts at the first output that the source has. */
  private int firstNewOutput(List<Delivery> applied) {
    int known = model.deliveries().size();
    if (model.position() > 0 || applied.size() == known || applied.get(known).number() == 1) {
      return model.position() + 1;
    }
    int first = (int) applied.get(known).number();
    assertTrue(first <= deletedOutputs() + 1, "a new link has started at output " + first);
    assertTrue(first <= released + 1, "the source has deleted unconfirmed outputs before " + first);
    return first;
  }

  /** Returns the number of first outputs that no node of the source has. */
  int deletedOutputs() {
    List<Long> outputs = source.traffic().outputs();
    return source.cluster().nodes.stream()
        .map(NodeHost::storedOutputs)
        .mapToInt(stored -> stored.isEmpty() ? outputs.size() : outputs.indexOf(stored.get(0)))
        .min()
        .orElseThrow();
  }

  /** Checks the state and the reports of every node of the target. */
  void check() throws IOException {
    catchUp();
    int expected = model.deliveries().size();
    for (NodeHost node : target.nodes) {
      target.await(
          "node " + node.id + " has " + expected + " operations from the link",
          () -> applied(node).size() >= expected);
      if (isStopped) {
        target.await(
            "node " + node.id + " reports the stop",
            () -> reportsStop(node) && node.log().last(STOPPED, "source").equals(SystemFile.LINK));
      }
      model.check(applied(node));
    }
    if (!isStopped) {
      assertEquals(justifiedStops, target.countEvents(STOPPED), "the events " + STOPPED);
    }
  }

  /** Expects the link to run again, after an operator's move that has this record. */
  void onMoved(long sequence, int number) throws IOException {
    model.onMove(sequence, number, source.traffic().outputs());
    target.await(
        "no node reports the stop", () -> target.nodes.stream().noneMatch(Link::reportsStop));
    justifiedStops = target.countEvents(STOPPED);
    released = number;
  }

  private static List<Delivery> applied(NodeHost node) {
    return node.service().deliveries().list();
  }

  private static boolean reportsStop(NodeHost node) {
    return node.log().notices().stream().anyMatch(each -> each.code() == NoticeCode.LINK_STOPPED);
  }
}
