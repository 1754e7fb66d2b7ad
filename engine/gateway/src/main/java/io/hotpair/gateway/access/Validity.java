package io.hotpair.gateway.access;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The period in which all certificates of a chain are valid.
 *
 * @param starting the certificate that becomes valid last
 * @param ending the certificate that expires first
 */
record Validity(X509Certificate starting, X509Certificate ending) {
  static Validity of(X509Certificate... chain) {
    return new Validity(
        Collections.max(List.of(chain), Comparator.comparing(X509Certificate::getNotBefore)),
        Collections.min(List.of(chain), Comparator.comparing(X509Certificate::getNotAfter)));
  }

  Instant start() {
    return starting.getNotBefore().toInstant();
  }

  Instant end() {
    return ending.getNotAfter().toInstant();
  }

  boolean includes(Instant time) {
    return !time.isBefore(start()) && !time.isAfter(end());
  }

  /** Names the certificate and the date that matter now. */
  String describe(Instant now) {
    if (now.isAfter(end())) {
      return name(ending) + " expired at " + end();
    }
    return now.isBefore(start())
        ? name(starting) + " is not valid before " + start()
        : name(ending) + " expires at " + end();
  }

  private static String name(X509Certificate certificate) {
    return "'" + certificate.getSubjectX500Principal() + "'";
  }
}
