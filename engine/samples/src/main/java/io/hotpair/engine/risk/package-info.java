/**
 * The pre-trade risk service, which is the first of the sample system's three linked components. It
 * forwards the orders that an account's limits allow, and tracks their outcome through the book's
 * executions.
 *
 * <p>This package must not depend on how operations are sequenced, replicated or journaled. It must
 * not use clocks, random numbers, files or other threads.
 */
package io.hotpair.engine.risk;
