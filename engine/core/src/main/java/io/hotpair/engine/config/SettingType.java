package io.hotpair.engine.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The type and range of a setting's values. Each {@link Setting} declares one. */
sealed interface SettingType {
  SettingType TEXT = new Text("text");
  SettingType PATH = new Text("a path");
  SettingType FLAG = new Choice(List.of("true", "false"));

  /** Describes the allowed values, in words that complete the phrase "must be". */
  String description();

  /** Returns whether a value, written as in a settings file, is allowed. */
  boolean allows(String value);

  static Whole whole(long min, long max) {
    return new Whole(min, max, Whole.Constraint.NONE);
  }

  static Time time(TimeUnit unit, long min, long max) {
    return new Time(unit, whole(min, max));
  }

  static Choice choice(Class<? extends Enum<?>> type) {
    return new Choice(Arrays.stream(type.getEnumConstants()).map(SettingType::nameOf).toList());
  }

  /**
   * Returns the constant as it is written in a settings file, such as {@code forced-when-alone}.
   */
  static String nameOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Any text. The code that uses the setting checks its form. */
  record Text(String description) implements SettingType {
    @Override
    public boolean allows(String value) {
      return true;
    }
  }

  /** One of a few names. */
  record Choice(List<String> names) implements SettingType {
    @Override
    public String description() {
      return "one of " + String.join(", ", names);
    }

    @Override
    public boolean allows(String value) {
      return names.contains(value);
    }

    /** Returns the name that a value spells, or the value itself if it spells none. */
    String canonical(String value) {
      String name = value.toLowerCase(Locale.ROOT).replace('_', '-');
      if (equals(FLAG)) {
        name =
            switch (name) {
              case "yes", "on", "1" -> "true";
              case "no", "off", "0" -> "false";
              default -> name;
            };
      }
      return allows(name) ? name : value;
    }
  }

  /** A whole number in a range that includes both ends. */
  record Whole(long min, long max, Constraint constraint) implements SettingType {
    /** A maximum that exists only to prevent overflow. */
    static final long UNLIMITED = Long.MAX_VALUE >> 1;

    enum Constraint {
      NONE("a whole number"),
      POWER_OF_TWO("a power of two"),
      MULTIPLE_OF_32("a multiple of 32"),
      ZERO_OR_A_MEBIBYTE("0 or at least 1048576, as a whole number");

      private final String description;

      Constraint(String description) {
        this.description = description;
      }

      boolean holds(long number) {
        return switch (this) {
          case NONE -> true;
          case POWER_OF_TWO -> Long.bitCount(number) == 1;
          case MULTIPLE_OF_32 -> number % 32 == 0;
          case ZERO_OR_A_MEBIBYTE -> number == 0 || number >= 1 << 20;
        };
      }
    }

    Whole only(Constraint added) {
      return new Whole(min, max, added);
    }

    String range() {
      return "from " + min + " to " + (max == UNLIMITED ? "2^62 - 1" : max);
    }

    @Override
    public String description() {
      return constraint.description + " " + range();
    }

    @Override
    public boolean allows(String value) {
      try {
        long number = Long.parseLong(value);
        return number >= min && number <= max && constraint.holds(number);
      } catch (NumberFormatException e) {
        return false;
      }
    }
  }

  /** A whole number, or a word that stands for one. */
  record WholeOr(Whole number, String word) implements SettingType {
    @Override
    public String description() {
      return number.description() + ", or " + word;
    }

    @Override
    public boolean allows(String value) {
      return word.equalsIgnoreCase(value) || number.allows(value);
    }
  }

  /** A duration, written as a whole number of the unit that ends the setting's key. */
  record Time(TimeUnit unit, Whole count) implements SettingType {
    /**
     * Formats a duration as a count of this unit. If the duration is not a whole count within the
     * maximum, returns text that {@link #allows} rejects.
     */
    String text(Duration duration) {
      long units = unit.convert(duration);
      boolean isExact =
          units >= 0
              && units <= count.max()
              && Duration.of(units, unit.toChronoUnit()).equals(duration);
      return isExact ? Long.toString(units) : duration.toString();
    }

    @Override
    public String description() {
      return "a whole number of " + unit.name().toLowerCase(Locale.ROOT) + " " + count.range();
    }

    @Override
    public boolean allows(String value) {
      return count.allows(value);
    }
  }

  /** A decimal number in a range that includes both ends. */
  record Decimal(double min, double max) implements SettingType {
    @Override
    public String description() {
      return "a number from " + min + " to " + max;
    }

    @Override
    public boolean allows(String value) {
      try {
        double number = Double.parseDouble(value);
        return number >= min && number <= max;
      } catch (NumberFormatException e) {
        return false;
      }
    }
  }
}
