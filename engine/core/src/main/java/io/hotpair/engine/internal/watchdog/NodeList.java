package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.watchdog.NodeListRule;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.watchdog.RegisterFile.HomeFinder;
import io.hotpair.engine.internal.watchdog.RegisterLayout.Header;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedSet;

/** Which nodes a register's file lists: they may become others between two runs of the watchdog. */
final class NodeList {
  private NodeList() {}

  /**
   * Has a register list other nodes; returns the one that took its place. If the file is moved it
   * may be a copy: of its nodes, none may be overheard then.
   *
   * @throws RegisterException if it needs a node that would be left out.
   * @throws IOException if it cannot be written; what was there before is there still.
   */
  static RegisterFile change(
      RegisterFile stored,
      Path file,
      SortedSet<Integer> nodeIds,
      boolean isMoved,
      HomeFinder finder)
      throws IOException {
    Header header = stored.header();
    String lists = "register " + file + " lists nodes " + header.nodeIds() + ", not " + nodeIds;
    if (isMoved) {
      throw new RegisterException(
          lists
              + ", and is in another place than it was: set the former nodes until that is"
              + " confirmed");
    }
    RegisterSlot newest = stored.newest();
    OptionalInt missing = NodeListRule.missing(nodeIds, newest.view(), newest.former());
    if (missing.isPresent()) {
      throw new RegisterException(
          lists
              + ", and needs node "
              + missing.getAsInt()
              + ": give the right file or the right nodes; one that is to go is stopped while the"
              + " others serve, and then left out");
    }
    Header next = RegisterLayout.header(header.cluster(), nodeIds, header.clusterId());
    List<Seat> seats = new ArrayList<>(newest.kept().ledger().seats());
    seats.removeIf(seat -> isLeftOut(seat.member().nodeId(), header, nodeIds));
    KeptLedger kept = newest.kept().with(newest.kept().ledger().with(seats));
    return stored.replace(next, newest.with(kept), finder);
  }

  private static boolean isLeftOut(int nodeId, Header former, SortedSet<Integer> nodeIds) {
    return former.nodeIds().contains(nodeId) && !nodeIds.contains(nodeId);
  }
}
