package io.hotpair.engine.session;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The durable name of a session, together with the options for opening it. Create it with {@link
 * #of} when the process starts, and with {@link NamedSession#resume} when the same process
 * reconnects.
 *
 * @param name 1 to {@value #MAX_LENGTH} ASCII letters, digits and characters of {@code ._:/-}.
 * @param previous the session to continue, or null to take over the name from whichever process has
 *     it.
 * @param answersAfter the client sequence after which cached answers are redelivered.
 */
public record SessionName(String name, @Nullable NamedSession previous, long answersAfter) {
  /** The maximum length of a name. */
  public static final int MAX_LENGTH = 64;

  /**
   * The maximum number of names in a cluster. A name counts toward this limit until it is released.
   */
  public static final int MAX_NAMES = 1024;

  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9._:/-]{1," + MAX_LENGTH + "}");

  /**
   * Validates the arguments.
   *
   * @throws IllegalArgumentException if the name is invalid or differs from that of the previous
   *     session, or if the client sequence is negative.
   */
  public SessionName {
    if (!isValid(name)) {
      throw new IllegalArgumentException(
          "The session name '"
              + name
              + "' is invalid. Use 1 to "
              + MAX_LENGTH
              + " ASCII letters, digits and characters of ._:/-");
    }
    if (previous != null && !previous.name().equals(name)) {
      throw new IllegalArgumentException(
          "A session named '" + name + "' cannot continue one named '" + previous.name() + "'.");
    }
    if (answersAfter < 0) {
      throw new IllegalArgumentException("answersAfter must be 0 or more: " + answersAfter);
    }
  }

  /**
   * Returns a name for a process that is starting. Opening the name creates it if it is new.
   * Otherwise, opening takes over the name and fences the process that had it. No cached answers
   * are redelivered.
   *
   * @param name 1 to {@value #MAX_LENGTH} ASCII letters, digits and characters of {@code ._:/-}.
   * @throws IllegalArgumentException if the name is invalid.
   */
  public static SessionName of(String name) {
    return new SessionName(name, null, Long.MAX_VALUE);
  }

  /** Returns whether {@link #of} accepts a name. */
  public static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }

  /**
   * Asks for the cached answers of earlier sessions. The listener receives them in order, before
   * any new answer. The cache covers the last {@code hotpair.session.window} operations.
   *
   * @param clientSequence the last operation whose answer the application has; 0 for none.
   * @return a copy with this option.
   */
  public SessionName withAnswersAfter(long clientSequence) {
    return new SessionName(name, previous, clientSequence);
  }
}
