package io.hotpair.engine.kernel.model;

/**
 * Names the outputs in which a query wants the answering state's position (Q2).
 *
 * @param stream the name of a public stream, or empty for the owner's outputs.
 * @param isForbidden whether a node has found that the client's key may not claim the owner.
 */
public record PositionRequest(long owner, String stream, boolean isForbidden) {
  /** The length of the number and the epoch that follow the service's answer. */
  public static final int POSITION_LENGTH = 2 * Long.BYTES;

  /** Takes the place of a stream's owner, to ask for the loss epoch before the position (O11). */
  private static final long WITH_LOSS_EPOCH = -2;

  private static final int MAX_NAME_LENGTH = 64;

  /** Throws {@link IllegalArgumentException} if no stream can have a name of this length. */
  public static PositionRequest ofStream(String name) {
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "a stream's name has 1 to "
              + MAX_NAME_LENGTH
              + " characters, but this has "
              + name.length());
    }
    return new PositionRequest(-1, name, false);
  }

  /** Throws {@link IllegalArgumentException} if the owner is negative. */
  public static PositionRequest ofOwner(long owner) {
    if (owner < 0) {
      throw new IllegalArgumentException("owner " + owner + " must not be negative");
    }
    return new PositionRequest(owner, "", false);
  }

  /** Like {@link #ofStream}, but also asks for the loss epoch. */
  public static PositionRequest withLossEpoch(String name) {
    return new PositionRequest(WITH_LOSS_EPOCH, ofStream(name).stream, false);
  }

  public boolean wantsLossEpoch() {
    return owner == WITH_LOSS_EPOCH && !stream.isEmpty();
  }

  /** Returns how many bytes follow the service's answer. */
  public int length() {
    return POSITION_LENGTH + (wantsLossEpoch() ? Long.BYTES : 0);
  }
}
