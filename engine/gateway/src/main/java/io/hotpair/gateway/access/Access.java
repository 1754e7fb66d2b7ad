package io.hotpair.gateway.access;

import org.jspecify.annotations.Nullable;

/**
 * What a connection must present.
 *
 * @param passwords null if no password is required
 * @param tls null for plain TCP
 */
public record Access(@Nullable Passwords passwords, @Nullable Tls tls) {}
