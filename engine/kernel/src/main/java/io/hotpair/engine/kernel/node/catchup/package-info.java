/**
 * Brings a standby up to date with the primary's journal records, snapshot and output log (P8 a).
 * This is separate from the node's main path. Each node has one {@link
 * io.hotpair.engine.kernel.node.catchup.CatchUp}. No class in this package decides on membership,
 * or accesses the system clock, files or the network directly.
 */
package io.hotpair.engine.kernel.node.catchup;
