/**
 * Decides when a node with corrupt files may abandon them and copy its peer's data (B3). The
 * classes use no threads, files or clocks, so the simulator can run them too.
 */
package io.hotpair.engine.internal.repair;
