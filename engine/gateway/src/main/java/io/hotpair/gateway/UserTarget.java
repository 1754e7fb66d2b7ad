package io.hotpair.gateway;

import io.hotpair.engine.session.SessionName;
import java.util.Locale;
import java.util.Optional;

/** What a user's connections do. A login has no field for this, so the settings decide. */
record UserTarget(Kind kind, String value) {
  enum Kind {
    SESSION,
    STREAM,
    OWNER
  }

  /** Parses {@code session:NAME}, {@code stream:NAME} or {@code owner:ID}. */
  static Optional<UserTarget> parse(String text) {
    String[] parts = text.split("\\s*:\\s*", 2);
    String value = parts.length == 2 ? parts[1] : "";
    return switch (parts[0].toLowerCase(Locale.ROOT)) {
      case "session" -> of(Kind.SESSION, value, SessionName.isValid(value));
      case "stream" -> of(Kind.STREAM, value, !value.isEmpty() && !value.contains("="));
      case "owner" -> of(Kind.OWNER, value, value.matches("[0-9]{1,19}") && isLong(value));
      default -> Optional.empty();
    };
  }

  /** Returns whether this is a stream whose name no service can declare. */
  boolean isImpossibleStream() {
    return kind == Kind.STREAM && !value.matches("[a-z][a-z0-9.-]*");
  }

  private static boolean isLong(String digits) {
    return Long.parseUnsignedLong(digits) >= 0;
  }

  private static Optional<UserTarget> of(Kind kind, String value, boolean isValid) {
    return isValid ? Optional.of(new UserTarget(kind, value)) : Optional.empty();
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + ":" + value;
  }
}
