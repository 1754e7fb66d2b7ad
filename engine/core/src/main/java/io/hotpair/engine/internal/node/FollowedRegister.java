package io.hotpair.engine.internal.node;

/**
 * Which register a node takes views from (I8): only from the one that it follows. It goes over to
 * one with a greater id, which an operator has put in that one's place, once it has stored that.
 * The sequencing thread listens, another one may store.
 */
public final class FollowedRegister {
  private volatile long followed;
  private volatile long wanted;

  /** With the id of the register that the node follows, 0 for none. */
  public FollowedRegister(long stored) {
    followed = stored;
    wanted = stored;
  }

  /** A register speaks; returns whether the node listens to it. */
  public boolean hears(long registerId) {
    if (registerId > wanted) {
      wanted = registerId;
    }
    return registerId == followed;
  }

  /** The register to be stored as the followed one; the same as {@link #id} if nothing changed. */
  public long wanted() {
    return wanted;
  }

  /** It is stored that the node follows a register. */
  public void onStored(long registerId) {
    followed = registerId;
  }

  /** The register that the node follows. */
  public long id() {
    return followed;
  }
}
