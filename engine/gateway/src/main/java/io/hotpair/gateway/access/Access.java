package io.hotpair.gateway.access;

import org.jspecify.annotations.Nullable;

/**
 * What a connection must present.
 *
 * @param passwords null if no password is required
 * @param tls null for plain TCP
 */
public record Access(@Nullable Passwords passwords, @Nullable Tls tls) implements Reloader.Config {
  @Override
  public Access access() {
    return this;
  }

  /** Returns whether a login that the earlier access admitted may stay connected. */
  public boolean stillAdmits(Login login, Access earlier) {
    return passwords == null
        || (earlier.passwords != null
            && passwords.sharesPassword(earlier.passwords, login.realm(), login.user()));
  }
}
