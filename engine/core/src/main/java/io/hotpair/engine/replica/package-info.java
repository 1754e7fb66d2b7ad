/**
 * Embeds a replica, one of the two hot nodes, in a trading engine:
 *
 * <pre>{@code
 * ReplicaContext context =
 *     new ReplicaContext()
 *         .settings(Settings.load(Path.of("node-a.properties")))
 *         .serviceFactory(MyEngine::new);
 * try (Replica replica = Replica.launch(context)) {
 *   awaitEndOfDay();
 * }
 * }</pre>
 *
 * <p>The package-private classes give a node its network, journal and threads. The adapters are in
 * {@code internal.adapter}:
 *
 * <pre>
 *   NodeTransport ──▶ PeerAdapter ────▶ Node ──▶ TransportPeerOutput ──▶ NodeTransport
 *                 └─▶ ClientAdapter ──▶ │
 *   ReplicaAgent drives it ─────────────┤
 *   ApplyAgent applies ─────────────────┘
 * </pre>
 *
 * <p>Nothing here may ever decide what the protocol decides; it carries messages and drives duty
 * cycles.
 */
package io.hotpair.engine.replica;
