/**
 * Clients and subscribers. They send to all nodes and take the first response, so each operation is
 * applied once through any failover, and no class here needs to know which node is the primary.
 *
 * <p>Start with {@link io.hotpair.engine.client.AsyncClient} and {@link
 * io.hotpair.engine.client.TransactionalSubscriber}, which have threads of their own. They are
 * built on {@link io.hotpair.engine.client.HotpairClient} and {@link
 * io.hotpair.engine.client.StreamFollower}, which the caller polls and which allocate nothing:
 *
 * <pre>{@code
 * ClientContext context = new ClientContext().settings(settings).listener(listener);
 * try (HotpairClient client = HotpairClient.connect(context)) {
 *   client.awaitOpen(10_000);
 *   client.offer(operation, 0, length);
 *   while (client.unanswered() > 0) {
 *     client.poll();
 *   }
 * }
 * }</pre>
 */
package io.hotpair.engine.client;
