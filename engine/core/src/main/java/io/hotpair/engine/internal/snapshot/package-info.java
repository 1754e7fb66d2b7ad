/**
 * Snapshots of the replicated state: the file format, the snapshot directory, and the snapshotter,
 * which builds snapshots in the background from the node's own journal. A snapshot contains only
 * committed state, so it stays valid whichever node is primary.
 *
 * <p>Code in this package must never touch the live state, choose the primary, or run on a thread
 * that sequences or applies records.
 */
package io.hotpair.engine.internal.snapshot;
