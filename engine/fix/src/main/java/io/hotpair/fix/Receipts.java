package io.hotpair.fix;

/**
 * Tracks which of a session's reports the counterparty has confirmed, so that a reset loses none
 * (F1). A report is any message that a resend repeats. All fields are output numbers, or 0.
 */
final class Receipts {
  /** Stands for the latest output, whose number earlier service versions did not store. */
  private static final long LATEST = -1;

  /**
   * No report lies between these two. They enclose the point at which the counterparty last left.
   */
  long quietAfter;

  long quietBefore;
  long firstUnconfirmed;
  long lastReport;

  /** A gateway may have sent the reports up to this output. */
  long lastSent;

  /** Treats every output so far as an unconfirmed report that may have been sent. */
  void assumeUnconfirmed() {
    quietAfter = 0;
    quietBefore = 0;
    firstUnconfirmed = 1;
    lastReport = LATEST;
    lastSent = LATEST;
  }

  void onPublished(long number, boolean isReport, boolean isLoggedOn) {
    if (lastReport == LATEST) {
      lastReport = number - 1;
      lastSent = lastReport;
      firstUnconfirmed = Math.min(1, lastReport);
    }
    if (isReport) {
      // A dead gateway reports no disconnect, so the report after a confirmation may be the first
      // that is missed.
      if (firstUnconfirmed == 0 || (!isLoggedOn && lastReport == lastSent)) {
        quietAfter = lastReport;
        quietBefore = number;
      }

      lastReport = number;
      if (isLoggedOn) {
        lastSent = number;
      }
      if (firstUnconfirmed == 0) {
        firstUnconfirmed = number;
      }
    }
  }

  /**
   * Records that a lost Logon may have fetched the waiting reports. They may also still wait, so
   * {@link #lastSent} must not become the last report: the next one would move the quiet range.
   *
   * @param logout the first output after the loss
   */
  void onLoss(long logout) {
    if (lastSent != lastReport) {
      lastSent = logout;
    }
  }

  boolean hasUnconfirmed() {
    return firstUnconfirmed > 0 && lastReport != LATEST;
  }

  /** Records that the counterparty has received all outputs up to this number. */
  void confirm(long number) {
    if (hasUnconfirmed() && number >= firstUnconfirmed) {

      firstUnconfirmed = number < lastReport ? number + 1 : 0;
    }
  }

  /**
   * Returns a numbering that starts with a Logon response.
   *
   * @param kept the messages that keep their numbers, and so are not carried over
   */
  Numbering numberingFrom(long logon, KeptMessages kept) {
    long first = Math.max(firstUnconfirmed, kept.nextOutput());
    long carried = hasUnconfirmed() ? Math.max(0, lastReport - first + 1) : 0;
    return new Numbering(logon, first, carried, lastSent);
  }
}
