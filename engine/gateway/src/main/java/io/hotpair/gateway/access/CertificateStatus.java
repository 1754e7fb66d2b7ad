package io.hotpair.gateway.access;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How long a gateway's certificates stay valid.
 *
 * @param secondsLeft by the file, which is {@code keystore} or {@code client.ca}
 * @param notice null unless a certificate needs to be renewed
 */
public record CertificateStatus(Map<String, Long> secondsLeft, @Nullable String notice) {
  static final CertificateStatus WITHOUT_TLS = new CertificateStatus(Map.of(), null);

  /** The alert in {@code alerts.yml} has the same threshold. */
  private static final Duration WARNING = Duration.ofDays(30);

  private static final int MAX_NAMED = 10;

  static CertificateStatus of(ServerKeys keys, @Nullable ClientAuthorities clients, Instant now) {
    Map<String, Long> secondsLeft = new TreeMap<>();
    List<String> notices = new ArrayList<>();
    Validity own = keys.last(now);
    boolean isValid = keys.hasValid(now);
    secondsLeft.put("keystore", isValid ? secondsUntilEnd(own, now) : 0);
    if (!isValid || isDue(own, now)) {
      notices.add(
          code(isValid)
              + "The keystore's certificate "
              + own.describe(now)
              + ". Clients cannot connect while it is invalid. Add a renewed certificate to the"
              + " keystore; the gateway needs no restart.");
    }
    if (clients != null) {
      Validity first = clients.newest().get(0);
      secondsLeft.put("client.ca", secondsUntilEnd(first, now));
      if (isDue(first, now)) {
        notices.add(
            code(!now.isAfter(first.end()))
                + "In hotpair.gateway.client.ca, "
                + describeDue(clients.newest(), now)
                + ". Clients that rely on an expired certificate cannot log in. Renew or remove"
                + " these certificates.");
      }
    }
    return new CertificateStatus(secondsLeft, notices.isEmpty() ? null : String.join(" ", notices));
  }

  private static String describeDue(List<Validity> all, Instant now) {
    List<Validity> due = all.stream().filter(each -> isDue(each, now)).toList();
    return String.join(", ", due.stream().limit(MAX_NAMED).map(each -> each.describe(now)).toList())
        + (due.size() > MAX_NAMED ? ", and " + (due.size() - MAX_NAMED) + " more follow" : "");
  }

  private static String code(boolean isValid) {
    return isValid ? "CERTIFICATE_EXPIRING: " : "CERTIFICATE_INVALID: ";
  }

  private static boolean isDue(Validity validity, Instant now) {
    return secondsUntilEnd(validity, now) < WARNING.toSeconds();
  }

  private static long secondsUntilEnd(Validity validity, Instant now) {
    return Math.max(0, validity.end().getEpochSecond() - now.getEpochSecond());
  }
}
