package io.hotpair.engine.session;

/**
 * A named session at the moment it was opened.
 *
 * @param name the durable name.
 * @param generation increases whenever the name is opened. It also increases across a release and,
 *     if the hosts' clocks are right, across a restore or another loss of history. It needs 64
 *     bits.
 * @param holderId identifies the process that has the name. It stays the same across {@link
 *     #resume}.
 * @param lastApplied the last client sequence that was applied under this name, or 0. All earlier
 *     operations were applied, and later operations of earlier sessions never will be. This
 *     session's first operation gets the next number.
 * @param firstRedelivered the first client sequence whose cached answer is delivered again, or
 *     {@code lastApplied + 1} if there is none.
 */
public record NamedSession(
    String name, long generation, long holderId, long lastApplied, long firstRedelivered) {
  /** Passed to {@link NamedSessionListener#onFenced} if the last client sequence is not known. */
  public static final long UNKNOWN = -1;

  /**
   * Returns the name with which this process reconnects after it has lost the session. Unlike
   * {@link SessionName#of}, it never evicts a successor: if another process has opened or released
   * the name in the meantime, this process is fenced.
   *
   * @return the name for a new remote or in-process session.
   */
  public SessionName resume() {
    return new SessionName(name, this, Long.MAX_VALUE);
  }
}
