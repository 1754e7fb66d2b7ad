package io.hotpair.fix;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts between FIX bytes and text with | as the delimiter. */
final class FixText {
  private FixText() {}

  static UnsafeBuffer bytes(String text) {
    return new UnsafeBuffer(text.replace('|', '\1').getBytes(StandardCharsets.ISO_8859_1));
  }

  static String text(DirectBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(0, bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1).replace('\1', '|');
  }

  /** Adds BeginString, BodyLength and CheckSum to a body. */
  static byte[] framed(String body) {
    String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\1');
    int sum = 1000 + (text.chars().sum() & 0xff);
    return bytes(text + "10=" + Integer.toString(sum).substring(1) + '|').byteArray();
  }

  /** Returns the part of a message body that the gateway forwards. */
  static String filtered(String body) {
    MessageFilter filter = new MessageFilter();
    return text(filter.result(), filter.filter(bytes(body), 0, body.length()));
  }

  static String time(Instant instant) {
    return DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS", Locale.ROOT)
        .withZone(ZoneOffset.UTC)
        .format(instant);
  }

  /** Returns the first value of a tag in a message, or null. */
  static String value(String message, int tag) {
    Matcher field = Pattern.compile("(?:^|[| ])" + tag + "=([^|]*)").matcher(message);
    return field.find() ? field.group(1) : null;
  }

  /** Reduces a message to the given fields. */
  static String select(String message, int... tags) {
    return Arrays.stream(tags)
        .filter(tag -> value(message, tag) != null)
        .mapToObj(tag -> tag + "=" + value(message, tag))
        .collect(Collectors.joining("|"));
  }
}
