package io.hotpair.engine.config;

/**
 * What happens to journal segments that no snapshot and no peer needs ({@code hotpair.retention}).
 */
public enum RetentionPolicy {
  /** The segments are deleted. */
  DELETE,
  /** The segments are moved to {@code hotpair.retention.archive.dir}. */
  ARCHIVE,
  /** The segments stay in the journal. */
  KEEP,
  /**
   * The oldest segments are deleted once the history is larger than the disk's free space. This is
   * the default.
   */
  SPACE
}
