/**
 * The reference trading engine: a replicated service with price-time priority order books for many
 * symbols. It is an example of an engine that runs on Hotpair, and the default service of the
 * commands.
 *
 * <p>Encode operations with {@link io.hotpair.engine.orderbook.OrderCommands}. Decode answers with
 * the SBE codecs in {@code io.hotpair.engine.orderbook.sbe}.
 *
 * <p>This package must not depend on how operations are sequenced, replicated or journaled. It must
 * not use clocks, random numbers, files or other threads.
 */
package io.hotpair.engine.orderbook;
