/**
 * Backup of a running cluster, and restore into a new one.
 *
 * <p>{@link io.hotpair.engine.backup.Backup} runs beside a node or an observer and copies its
 * committed history into a directory of immutable files. {@link io.hotpair.engine.backup.Restore}
 * fills the empty directories of a new cluster from such a directory. docs/backup.md has the
 * procedures.
 */
package io.hotpair.engine.backup;
