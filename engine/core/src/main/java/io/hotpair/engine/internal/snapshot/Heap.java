package io.hotpair.engine.internal.snapshot;

/** The size and use of the Java heap. No method triggers a garbage collection. */
interface Heap {
  /** The limit that {@code -Xmx} sets. */
  long maxBytes();

  /** What is in use now, garbage included. Cheap enough to call for every record. */
  long usedBytes();

  /** What survived the last collection of the old generation; 0 if there has been none. */
  long retainedBytes();
}
