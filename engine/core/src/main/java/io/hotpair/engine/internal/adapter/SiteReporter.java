package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.host.ClockOffsets;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.HeldPosition;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.transport.message.ControlPublisher;

/**
 * Sends the watchdogs what the plans of a site switch and of a promotion need: a node's round trip
 * to the primary, and the time of its last record (X1, X2). Used on the sequencing thread.
 */
final class SiteReporter {
  private static final long INTERVAL_NS = 100_000_000;

  private final Node node;
  private final Journal journal;
  private final ClockOffsets offsets;
  private long sentAtNs;
  private long lastEpoch;
  private long lastSequence;
  private long timestampNs;
  private boolean isTimestampRead;

  SiteReporter(Node node, Journal journal, ClockOffsets offsets) {
    this.node = node;
    this.journal = journal;
    this.offsets = offsets;
  }

  void onDuty(ControlPublisher publisher, long nowNs) {
    ReplicaProtocol protocol = node.protocol();
    if (!protocol.sites().exist() || Math.abs(nowNs - sentAtNs) < INTERVAL_NS) {
      return;
    }
    sentAtNs = nowNs;
    int primaryId = protocol.view().primaryId();
    HeldPosition position = protocol.position();
    if (position.held() != lastSequence || position.heldEpoch() != lastEpoch) {
      lastSequence = position.held();
      lastEpoch = position.heldEpoch();
      timestampNs = 0;
      isTimestampRead = false;
    } else if (!isTimestampRead
        && (primaryId == View.NO_PRIMARY || protocol.primarySilentNs(nowNs) > INTERVAL_NS)) {
      isTimestampRead = true;
      timestampNs = readTimestamp();
    }
    publisher
        .beginSiteReport()
        .nodeId(protocol.self().nodeId())
        .lastEpoch(lastEpoch)
        .lastSequence(lastSequence)
        .timestampNs(timestampNs)
        .roundTripNs(protocol.isInactive() ? offsets.roundTripNs(primaryId) : 0);
    if (protocol.isMember()) {
      publisher.sendOptional();
    } else {
      publisher.send();
    }
  }

  /** This opens a file, so it waits until no primary sends records. */
  private long readTimestamp() {
    if (lastSequence < journal.firstSequence()) {
      return 0;
    }
    try (JournalCursor cursor = journal.cursor(lastSequence)) {
      return cursor.next()
          ? new RecordFlyweight()
              .wrap(cursor.buffer(), cursor.offset(), cursor.length())
              .timestampNs()
          : 0;
    } catch (JournalException e) {
      return 0; // the journal reports its corruption itself
    }
  }
}
