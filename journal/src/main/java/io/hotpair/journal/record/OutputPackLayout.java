package io.hotpair.journal.record;

/** The flags of an output in a pack. docs/internals/formats.md describes the encoding. */
final class OutputPackLayout {
  // An output starts with these flags. Each says that fields follow, in this order. The fields of a
  // flag that is not set are derived from the preceding output in the pack.
  static final int HAS_GAP = 1;
  static final int HAS_EPOCH = 1 << 1;
  static final int HAS_PREVIOUS_EPOCH = 1 << 2;
  static final int HAS_CAUSE = 1 << 3;
  static final int HAS_STREAM = 1 << 4;
  static final int HAS_BYTES = 1 << 5;
  static final int ALL_FLAGS = (1 << 6) - 1;

  private OutputPackLayout() {}
}
