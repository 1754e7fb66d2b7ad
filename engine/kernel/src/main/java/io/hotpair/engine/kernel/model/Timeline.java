package io.hotpair.engine.kernel.model;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;

/**
 * A branch of the cluster's history, which an operator's decision has started (R2). Ballots cannot
 * order the chosen history and the abandoned one, because their watchdogs may never have met. So
 * timelines are compared first, and numbers only within a timeline.
 *
 * @param id the timeline's first epoch, or 0 for the root timeline.
 * @param ancestors the ids of the timelines that this one replaces, nearest first. The root
 *     timeline is an ancestor of all others, and is not listed.
 */
public record Timeline(long id, List<Long> ancestors) {
  /** The number of ancestors that a timeline remembers. An older one counts as unrelated. */
  public static final int MAX_ANCESTORS = 7;

  /** The timeline of a new cluster, and of all data from builds without timelines. */
  public static final Timeline ROOT = new Timeline(0, List.of());

  /** Returns a new timeline that replaces the given ones, of which the first matter most. */
  public static Timeline after(long firstEpoch, List<Timeline> parents) {
    Set<Long> ids = new LinkedHashSet<>();
    for (int depth = 0; depth < MAX_ANCESTORS; depth++) {
      for (Timeline parent : parents) {
        ids.add(parent.idAt(depth));
      }
    }
    return new Timeline(
        firstEpoch, ids.stream().filter(id -> id != 0).limit(MAX_ANCESTORS).toList());
  }

  /** The inverse of {@link #idAt}. It reads the entries in order, each at most once. */
  public static Timeline read(IntToLongFunction idAt) {
    long id = idAt.applyAsLong(0);
    if (id <= 0) {
      return ROOT;
    }
    List<Long> ancestors = new ArrayList<>();
    for (int i = 1; i <= MAX_ANCESTORS; i++) {
      long ancestor = idAt.applyAsLong(i);
      if (ancestor > 0) {
        ancestors.add(ancestor);
      }
    }
    return new Timeline(id, List.copyOf(ancestors));
  }

  /** Returns an entry of the encoded form: this timeline's id, then its ancestors, then zeros. */
  public long idAt(int index) {
    if (index == 0) {
      return id;
    }
    return index <= ancestors.size() ? ancestors.get(index - 1) : 0;
  }

  public boolean isRoot() {
    return id == 0;
  }

  public boolean is(Timeline other) {
    return id == other.id;
  }

  /** Returns whether this timeline has replaced the other. */
  public boolean descendsFrom(Timeline other) {
    return !is(other) && (other.isRoot() || ancestors.contains(other.id));
  }

  /** Returns whether this timeline is the other, or has replaced it. */
  public boolean covers(Timeline other) {
    return is(other) || descendsFrom(other);
  }

  /** Returns whether neither timeline is known to have replaced the other. */
  public boolean conflictsWith(Timeline other) {
    return !covers(other) && !other.covers(this);
  }

  @Override
  public String toString() {
    return isRoot() ? "the root timeline" : "timeline " + ViewNumbers.format(id);
  }
}
