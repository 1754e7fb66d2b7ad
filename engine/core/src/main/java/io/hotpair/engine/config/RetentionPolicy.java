package io.hotpair.engine.config;

/**
 * What happens to journal segments that no snapshot and no peer needs ({@code hotpair.retention}).
 */
public enum RetentionPolicy {
  /** They are deleted. */
  DELETE,
  /** They are moved to {@code hotpair.retention.archive.dir}. */
  ARCHIVE,
  /** They stay in the journal. */
  KEEP
}
