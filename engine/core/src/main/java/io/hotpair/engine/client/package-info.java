/**
 * Clients and subscribers. A client sends each request to all nodes and uses the first response, so
 * it does not need to know which node is the primary. Each operation is applied once, even across a
 * failover.
 *
 * <p>Start with {@link io.hotpair.engine.client.AsyncClient} and {@link
 * io.hotpair.engine.client.TransactionalSubscriber}, which run on their own threads. They are built
 * on {@link io.hotpair.engine.client.HotpairClient} and {@link
 * io.hotpair.engine.client.StreamFollower}. The caller polls those two classes, and they do not
 * allocate in the steady state:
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
