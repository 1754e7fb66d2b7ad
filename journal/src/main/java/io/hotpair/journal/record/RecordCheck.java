package io.hotpair.journal.record;

/** The result of {@link RecordFlyweight#verify}. */
public enum RecordCheck {
  /** The record is intact. */
  OK,
  /** The data is shorter than the smallest possible record. */
  TOO_SHORT,
  /** The data is not a record of this schema, or has an unknown record kind. */
  WRONG_SCHEMA,
  /** The record was written with another version of the schema. */
  WRONG_VERSION,
  /** The lengths inside the record do not add up to the record's length. */
  WRONG_LENGTH,
  /** The record does not match its checksum. */
  BAD_CHECKSUM
}
