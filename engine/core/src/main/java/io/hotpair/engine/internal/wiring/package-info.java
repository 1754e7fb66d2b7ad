/**
 * Connects a node to its network, journal and threads. The adapters are in {@code
 * internal.adapter}:
 *
 * <pre>
 *   NodeTransport ──▶ PeerAdapter ────▶ Node ──▶ TransportPeerOutput ──▶ NodeTransport
 *                 └─▶ ClientAdapter ──▶ │
 *   ReplicaAgent drives it ─────────────┤
 *   ApplyAgent applies ─────────────────┘
 * </pre>
 *
 * <p>This package only connects the parts. It must never make the protocol's decisions.
 */
package io.hotpair.engine.internal.wiring;
