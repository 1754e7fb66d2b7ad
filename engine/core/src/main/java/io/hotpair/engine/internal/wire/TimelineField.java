package io.hotpair.engine.internal.wire;

import io.hotpair.engine.kernel.model.Timeline;

/**
 * Encodes and decodes the timeline field of a frame. An instance remembers the last timeline, so
 * that it allocates nothing while the timeline stays the same. Not thread-safe.
 */
public final class TimelineField {
  private Timeline last = Timeline.ROOT;

  /** A decoder's accessor for the field. */
  @FunctionalInterface
  public interface Getter<D> {
    long get(D decoder, int index);
  }

  /** An encoder's accessor for the field. */
  @FunctionalInterface
  public interface Setter<E> {
    void set(E encoder, int index, long id);
  }

  public static <E> void encode(Timeline timeline, E encoder, Setter<E> field) {
    for (int i = 0; i <= Timeline.MAX_ANCESTORS; i++) {
      field.set(encoder, i, timeline.idAt(i));
    }
  }

  /** Decodes the field. A frame of a version without the field has the root timeline. */
  public <D> Timeline decode(D decoder, Getter<D> field) {
    long id = field.get(decoder, 0);
    if (id <= 0) {
      return Timeline.ROOT;
    }
    if (id != last.id()) {
      last = Timeline.read(index -> field.get(decoder, index));
    }
    return last;
  }
}
