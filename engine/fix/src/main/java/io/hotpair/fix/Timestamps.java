package io.hotpair.fix;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;

/**
 * Reads FIX dates and times strictly. The codec accepts impossible dates and ignores separators.
 */
final class Timestamps {
  /** Each 0 stands for a digit. The fraction is optional, and may be shorter. */
  private static final String FORM = "00000000-00:00:00.000000000000";

  private static final int DATE_LENGTH = FORM.indexOf('-');
  private static final int POINT = FORM.indexOf('.');

  private Timestamps() {}

  /** Returns a required UTCTimestamp, in milliseconds since 1970. */
  static long epochMs(FIXMessage message, int tag) throws Refusal {
    FIXValue value = Fields.required(message, tag);
    checkTimestamp(tag, value);
    long days =
        LocalDate.of(number(value, 0, 4), number(value, 4, 6), number(value, 6, 8)).toEpochDay();
    long minutes = (days * 24 + number(value, 9, 11)) * 60 + number(value, 12, 14);
    return (minutes * 60 + number(value, 15, 17)) * 1000 + number(value, 18, 21);
  }

  /** Returns a UTCTimestamp, or {@code otherwise} if it is missing or malformed. */
  static long epochMsOr(FIXMessage message, int tag, long otherwise) {
    try {
      return epochMs(message, tag);
    } catch (Refusal refusal) {
      return otherwise;
    }
  }

  static void checkTimestamp(int tag, FIXValue value) throws Refusal {
    int length = value.length();
    boolean isValid =
        (length == POINT || (length > POINT + 1 && length <= FORM.length()))
            && hasFormAndDate(value)
            && number(value, 9, 11) < 24
            && number(value, 12, 14) < 60
            && number(value, 15, 17) <= 60; // a leap second
    if (!isValid) {
      throw Fields.malformed(tag, value, "a time in UTC, such as 20270131-09:30:00.000");
    }
  }

  static void checkDate(int tag, FIXValue value) throws Refusal {
    if (value.length() != DATE_LENGTH || !hasFormAndDate(value)) {
      throw Fields.malformed(tag, value, "a date, such as 20270131");
    }
  }

  private static boolean hasFormAndDate(FIXValue value) {
    for (int i = 0; i < value.length(); i++) {
      char next = value.charAt(i);
      if (FORM.charAt(i) != (next >= '0' && next <= '9' ? '0' : next)) {
        return false;
      }
    }
    int month = number(value, 4, 6);
    int day = number(value, 6, 8);
    return month >= 1
        && month <= 12
        && day >= 1
        && day <= Month.of(month).length(Year.isLeap(number(value, 0, 4)));
  }

  /** Digits beyond the end of the value count as 0. */
  private static int number(FIXValue value, int from, int to) {
    int number = 0;
    for (int i = from; i < to; i++) {
      number = 10 * number + (i < value.length() ? value.charAt(i) - '0' : 0);
    }
    return number;
  }
}
