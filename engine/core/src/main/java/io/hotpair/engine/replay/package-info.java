/**
 * Replays a node's journal through a service. Use it for back-tests and audits, or to reproduce a
 * production failure in a debugger.
 *
 * <p>A replay reads the journal from outside the node. It must therefore never lock, write or wait
 * for anything in the journal directory. It does not use the network.
 *
 * <pre>{@code
 * JournalReplay.Context context =
 *     new JournalReplay.Context()
 *         .directory(Path.of("/var/lib/hotpair/node-0"))
 *         .service(new OrderBookService())
 *         .toSequence(1_000_000)
 *         .listener((operation, answer, length) -> audit(operation, answer, length));
 * try (JournalReplay replay = JournalReplay.open(context)) {
 *   replay.run();
 *   long digest = replay.state().digest();
 * }
 * }</pre>
 *
 * <p>{@code ReplaySample} in the tests is a compiled version of this example.
 *
 * <p>If the node is running or was killed, the last records in its journal may not be committed
 * yet, and the node may still truncate them. All acknowledged operations come before those records.
 */
package io.hotpair.engine.replay;
