/**
 * Runs a replica inside your application. A replica is one node of the cluster, and acts as the
 * primary or as a hot standby:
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
 * <p>The package-private classes connect a node to its network, journal and threads. The adapters
 * are in {@code internal.adapter}:
 *
 * <pre>
 *   NodeTransport ──▶ PeerAdapter ────▶ Node ──▶ TransportPeerOutput ──▶ NodeTransport
 *                 └─▶ ClientAdapter ──▶ │
 *   ReplicaAgent drives it ─────────────┤
 *   ApplyAgent applies ─────────────────┘
 * </pre>
 *
 * <p>This package only passes messages and runs duty cycles. It must never make the protocol's
 * decisions.
 */
package io.hotpair.engine.replica;
