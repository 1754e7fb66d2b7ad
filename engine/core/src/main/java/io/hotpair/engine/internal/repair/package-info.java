/**
 * Decides when a node with corrupt files may give them up and copy its peer's (B3). Plain code
 * without threads, files or clocks, so that the simulator runs it too.
 */
package io.hotpair.engine.internal.repair;
