/**
 * Backs up a running cluster, and restores a backup into a new cluster.
 *
 * <p>{@link io.hotpair.engine.backup.Backup} runs on the host of a node or an observer, and copies
 * its committed history into a directory of immutable files. {@link
 * io.hotpair.engine.backup.Restore} fills the empty directories of a new cluster from such a
 * directory. {@link io.hotpair.engine.backup.StateImport} writes such a directory from your own
 * data. See docs/backup.md for the procedures.
 */
package io.hotpair.engine.backup;
