/**
 * The clearing service, which is the last of the sample system's three linked components. It
 * consumes the order book's executions, and tracks each account's positions and cash balance
 * exactly.
 *
 * <p>This package must not depend on how operations are sequenced, replicated or journaled. It must
 * not use clocks, random numbers, files or other threads.
 */
package io.hotpair.engine.clearing;
