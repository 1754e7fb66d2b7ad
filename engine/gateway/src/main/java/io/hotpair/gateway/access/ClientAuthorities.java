package io.hotpair.gateway.access;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** The certificates by which clients are trusted: those of authorities, or the clients' own. */
final class ClientAuthorities {
  private static final Comparator<Validity> BY_END = Comparator.comparing(Validity::end);

  private final TrustManagerFactory handshakes;
  private final Set<TrustAnchor> anchors;
  private final List<Validity> newest;

  ClientAuthorities(KeyStore store) throws GeneralSecurityException {
    handshakes = TrustManagerFactory.getInstance("PKIX");
    handshakes.init(store);
    anchors = new PKIXBuilderParameters(store, null).getTrustAnchors();
    Map<X500Principal, Validity> bySubject = new HashMap<>();
    for (TrustAnchor anchor : anchors) {
      X509Certificate each = anchor.getTrustedCert();
      bySubject.merge(
          each.getSubjectX500Principal(), Validity.of(each), BinaryOperator.maxBy(BY_END));
    }
    newest = bySubject.values().stream().sorted(BY_END).toList();
  }

  TrustManager[] trustManagers() {
    return handshakes.getTrustManagers();
  }

  /** Returns each subject's newest certificate, in the order of their expiry. */
  List<Validity> newest() {
    return newest;
  }

  /** Returns why a chain is refused, or null. The JDK ignores the dates of a trust anchor. */
  @Nullable String refusal(X509Certificate[] chain, Instant now) {
    Validity own = Validity.of(chain[0]);
    if (!own.includes(now)) {
      return "its certificate " + own.describe(now);
    }
    Set<TrustAnchor> valid =
        anchors.stream()
            .filter(anchor -> Validity.of(anchor.getTrustedCert()).includes(now))
            .collect(Collectors.toSet());
    try {
      PKIXBuilderParameters parameters = new PKIXBuilderParameters(valid, null);
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(new CertPathTrustManagerParameters(parameters));
      ((X509TrustManager) factory.getTrustManagers()[0]).checkClientTrusted(chain, "UNKNOWN");
      return null;
    } catch (GeneralSecurityException e) {
      return "its certificate is not trusted any more: an issuer was removed, has expired or is"
          + " not valid yet";
    }
  }
}
