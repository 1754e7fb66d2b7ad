package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.journal.Journal;
import io.hotpair.transport.frame.ClusterId;
import org.agrona.concurrent.NanoClock;

/**
 * The parts of one node that its adapters work with.
 *
 * @param clock the monotonic clock of the node's host.
 */
public record AdapterParts(
    Node node,
    Journal journal,
    MembershipKeeper keeper,
    TransportPeerOutput output,
    ClusterId cluster,
    HostClocks hostClocks,
    NanoClock clock,
    AdapterLog log) {}
