package io.hotpair.engine.internal.protocol;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/** The view that a node goes by, and what it is there. */
public interface AdoptedView {
  /** This process, as a view names it; incarnation 0 until it is let in. */
  Member self();

  /** The view that this node has adopted, {@link View#NONE} at first. */
  View view();

  /** Whether this node may give out sequences: a primary whose EpochStart record is journaled. */
  boolean isSequencing();

  /** Whether this node knows the view and is no member: nobody's commits rest on what it holds. */
  boolean isOutside();
}
