package io.hotpair.engine.session;

/**
 * Lets a client look at an existing name before it opens the name, which fences the name's current
 * session. A gateway uses this to check a login first. To give up, close the client.
 *
 * <p>The methods are called from within the client's poll, and must not throw.
 */
public interface NameGate {
  /**
   * Called with the name's current state. If another session opens the name before this client
   * does, nothing changes, and this method is called again.
   *
   * @param holderId the {@link NamedSession#holderId} of the name's latest session, or 0 if the
   *     name was just released.
   * @param lastApplied the last client sequence that was applied under the name so far.
   */
  void onNameInUse(long holderId, long lastApplied);

  /**
   * Returns whether to open the name now. The client calls this method after {@link #onNameInUse},
   * until the result is true.
   */
  boolean mayOpen();
}
