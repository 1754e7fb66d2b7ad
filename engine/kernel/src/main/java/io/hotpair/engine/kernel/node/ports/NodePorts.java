package io.hotpair.engine.kernel.node.ports;

import io.hotpair.journal.Journal;

/**
 * Everything through which a node reaches the outside. The runtime and the simulator each implement
 * all of it.
 *
 * @param snapshots the node's snapshot store, or {@link SnapshotTransfers#NONE} if it has none.
 */
public record NodePorts(
    Journal journal,
    SnapshotTransfers snapshots,
    PeerOutput network,
    NodeEvents events,
    NodeClocks clocks) {}
