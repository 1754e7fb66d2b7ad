/**
 * The state that is replicated in addition to the service's own: sessions, their last client
 * sequences and answers, and timers. Only committed records change this state, so it is the same on
 * every node. It must never depend on clocks, threads or the network.
 */
package io.hotpair.engine.kernel.state;
