/**
 * Named sessions, which extend exactly-once across restarts of a client. A new process opens the
 * name of its predecessor, learns which operations were applied, and continues after them.
 *
 * <pre>{@code
 * HotpairClient client =
 *     HotpairClient.connect(
 *         new ClientContext().sessionName(SessionName.of("gateway-1")).listener(listener));
 * client.awaitOpen(10_000);
 * long lastApplied = client.namedSession().lastApplied();
 * }</pre>
 */
package io.hotpair.engine.session;
