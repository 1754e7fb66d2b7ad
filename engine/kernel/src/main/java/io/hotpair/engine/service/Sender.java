package io.hotpair.engine.service;

import java.util.regex.Pattern;

/**
 * The sender of a test operation. The tools send the operation in a session with this name and key.
 *
 * @param name the result of {@link ServiceContext#sessionName}, or empty for an anonymous session.
 * @param clientKey the result of {@link ServiceContext#clientKey}, or empty if the sender has no
 *     key of its own.
 */
public record Sender(String name, String clientKey) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:/-]{0,64}");
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9.-]{0,32}");

  /** A sender without a name and without a key of its own. */
  public static final Sender ANONYMOUS = new Sender("", "");

  /**
   * Validates the arguments.
   *
   * @throws IllegalArgumentException if a cluster would refuse the name or the key's name.
   */
  public Sender {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "The sender's name '"
              + name
              + "' is invalid. Use up to 64 ASCII letters, digits and characters of ._:/-");
    }
    if (!KEY.matcher(clientKey).matches()) {
      throw new IllegalArgumentException(
          "The client key's name '"
              + clientKey
              + "' is invalid. Use up to 32 ASCII letters, digits, dots and hyphens");
    }
  }

  /** Returns a sender with a session name, and without a key of its own. */
  public static Sender named(String name) {
    return new Sender(name, "");
  }

  /** Describes the sender for a message. */
  @Override
  public String toString() {
    return (name.isEmpty() ? "an anonymous sender" : "'" + name + "'")
        + (clientKey.isEmpty() ? "" : " with the client key '" + clientKey + "'");
  }
}
