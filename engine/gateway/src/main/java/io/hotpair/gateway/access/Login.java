package io.hotpair.gateway.access;

/** The credentials in a connection's first message. */
public interface Login {
  /** Returns the name for the log. It is never a password. */
  String name();

  /** Returns the first column of the password file's lines that apply to this login. */
  String realm();

  String user();

  String password();

  /** Returns whether the user is configured. The refusal of another user reveals no reason. */
  default boolean isKnown() {
    return true;
  }

  /** Returns what the peer receives if its credentials are wrong. */
  default byte[] refusal() {
    return new byte[0];
  }
}
