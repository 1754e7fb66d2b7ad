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
 */
package io.hotpair.engine.replica;
