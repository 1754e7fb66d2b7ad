package io.hotpair.gateway.access;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a keystore's valid certificate for each handshake. Even the JDK's PKIX key manager
 * ignores the issuers' dates, and prefers an expired EC certificate to a valid RSA certificate.
 */
final class ServerKeys extends X509ExtendedKeyManager {
  private record Key(String alias, Validity own, Validity chain) {
    /** If only an issuer is invalid, a client may still know another path to a root. */
    int rank(Instant now) {
      return (own.includes(now) ? 1 : 0) + (chain.includes(now) ? 1 : 0);
    }
  }

  private final X509KeyManager stored;
  private final InstantSource clock;

  /** In the order of their expiry. */
  private final List<Key> keys = new ArrayList<>();

  ServerKeys(KeyStore store, char[] secret, InstantSource clock)
      throws IOException, GeneralSecurityException {
    this.clock = clock;
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(store, secret);
    stored = (X509KeyManager) factory.getKeyManagers()[0];
    for (String alias : Collections.list(store.aliases())) {
      X509Certificate[] chain = stored.getCertificateChain(alias);
      if (chain != null) {
        keys.add(new Key(alias, Validity.of(chain[0]), Validity.of(chain)));
      }
    }
    if (keys.isEmpty()) {
      // The JDK accepts such a keystore, and then fails every handshake.
      throw new IOException("it has no private key with a certificate");
    }
    keys.sort(Comparator.comparing((Key key) -> key.chain.end()).thenComparing(Key::alias));
  }

  boolean hasValid(Instant now) {
    return keys.stream().anyMatch(key -> key.chain.includes(now));
  }

  /** Returns the last chain that follows on without a gap, or the newest if none is valid now. */
  Validity last(Instant now) {
    Validity last = keys.get(keys.size() - 1).chain;
    Instant covered = now;
    for (Key key : keys) {
      if (key.chain.includes(covered)) {
        last = key.chain;
        covered = last.end();
      }
    }
    return last;
  }

  /** Returns null if only another key type has a valid certificate, so that the JDK tries that. */
  @Override
  public @Nullable String chooseEngineServerAlias(
      String type, Principal[] issuers, @Nullable SSLEngine engine) {
    String[] aliases = getServerAliases(type, issuers);
    List<String> fitting = aliases == null ? List.of() : List.of(aliases);
    Instant now = clock.instant();
    int best = keys.stream().mapToInt(key -> key.rank(now)).max().orElseThrow();
    return keys.stream()
        .filter(key -> key.rank(now) == best && fitting.contains(key.alias))
        .map(Key::alias)
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  @Override
  public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return chooseEngineServerAlias(type, issuers, null);
  }

  @Override
  public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
    return stored.getServerAliases(type, issuers);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return stored.getCertificateChain(alias);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return stored.getPrivateKey(alias);
  }

  @Override
  public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return null;
  }
}
