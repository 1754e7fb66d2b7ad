package io.hotpair.engine.config;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The settings in force: defaults, under a file's, under system properties, under explicit ones.
 * Immutable.
 */
public final class Settings {
  private static final String PREFIX = "hotpair.";

  private final Map<Setting, String> values;
  private final String origin;

  private Settings(Map<Setting, String> values, String origin) {
    this.values = values;
    this.origin = origin;
  }

  /**
   * The defaults, overridden by this process's system properties.
   *
   * @return settings.
   * @throws SettingsException if a system property {@code hotpair.*} is none of the settings; the
   *     properties {@code hotpair.home} and {@code hotpair.java} belong to the scripts and are left
   *     alone.
   */
  public static Settings defaults() {
    return new Settings(Map.of(), "the defaults").withSystemProperties();
  }

  /**
   * The settings of a file, overridden by this process's system properties.
   *
   * @param file in the format of {@link Properties}, in UTF-8 or UTF-16. A value may be in quotes;
   *     a comment has a line of its own.
   * @return settings.
   * @throws SettingsException if it cannot be read, or has a key that does not exist or a value
   *     that cannot be meant.
   */
  public static Settings load(Path file) {
    Map<Setting, String> values = new EnumMap<>(Setting.class);
    PropertiesText.read("settings file", file)
        .forEach(
            (key, text) -> {
              Setting setting = named(key, file + ": ");
              values.put(setting, WrittenValue.read(setting, text, file.toString()));
            });
    return new Settings(values, file.toString()).withSystemProperties();
  }

  /**
   * Returns settings with the given values, which override system properties and defaults.
   *
   * @param values by key, such as {@code hotpair.node.id}. A value is a string, taken literally, or
   *     a {@link Duration}, {@link Path}, number, boolean or enum constant that fits the setting.
   * @return the settings.
   * @throws SettingsException if a key is unknown, or a value is null or not allowed.
   */
  public static Settings of(Map<String, ?> values) {
    SettingsBuilder builder = builder();
    values.forEach((key, value) -> builder.set(named(key, ""), value));
    return builder.build();
  }

  /**
   * Returns a builder that starts from {@link #defaults}.
   *
   * @return a new builder.
   */
  public static SettingsBuilder builder() {
    return new SettingsBuilder(new Settings(Map.of(), "set in code").withSystemProperties());
  }

  /**
   * Returns a builder that starts from these settings.
   *
   * @return a new builder.
   */
  public SettingsBuilder toBuilder() {
    return new SettingsBuilder(this);
  }

  /** Settings that were read already, overridden by this process's system properties. */
  static Settings of(Map<Setting, String> values, String origin) {
    return new Settings(values, origin).withSystemProperties();
  }

  private Settings withSystemProperties() {
    Map<Setting, String> merged = copy();
    for (String key : System.getProperties().stringPropertyNames()) {
      if (key.startsWith(PREFIX) && !isOfScripts(key)) {
        Setting setting = named(key, "system property: ");
        merged.put(setting, WrittenValue.read(setting, System.getProperty(key), "system property"));
      }
    }
    return new Settings(merged, origin);
  }

  private static boolean isOfScripts(String key) {
    return key.equals("hotpair.home")
        || key.equals("hotpair.java")
        || key.startsWith("hotpair.test.");
  }

  /** The setting of a key; the error where there is none begins with {@code where}. */
  static Setting named(String key, String where) {
    Setting setting = Setting.of(key);
    if (setting == null) {
      throw new SettingsException(where + "there is no setting '" + key + "'" + nearest(key));
    }
    return setting;
  }

  private static String nearest(String key) {
    if (Setting.of(PREFIX + key) != null) {
      return "; did you mean '" + PREFIX + key + "'?";
    }
    String part = key.substring(key.lastIndexOf('.') + 1);
    for (Setting setting : Setting.values()) {
      if (setting.key().endsWith(part)) {
        return "; did you mean '" + setting.key() + "'?";
      }
    }
    return "; 'hotpair settings --all' lists all settings";
  }

  /**
   * These settings with one replaced.
   *
   * @param setting to replace.
   * @param value its new value.
   * @return new settings.
   */
  public Settings with(Setting setting, Object value) {
    Map<Setting, String> merged = copy();
    merged.put(setting, textOf(setting, value));
    return new Settings(merged, origin);
  }

  private static String textOf(Setting setting, Object value) {
    if (value instanceof Duration duration && setting.type() instanceof SettingType.Time time) {
      return time.text(duration);
    }
    if (value instanceof Enum<?> constant && setting.type() instanceof SettingType.Choice) {
      return SettingType.nameOf(constant);
    }
    return value.toString();
  }

  /**
   * These settings with one replaced, named by its key.
   *
   * @param key of the setting to replace.
   * @param value its new value, taken letter by letter.
   * @return new settings.
   * @throws SettingsException if there is no such setting.
   */
  public Settings with(String key, String value) {
    return with(named(key, ""), value.strip());
  }

  /**
   * These settings with one replaced, as a person writes it: as in a file.
   *
   * @param key of the setting to replace.
   * @param text its new value, which may be in quotes.
   * @return new settings.
   * @throws SettingsException if there is no such setting, or the text is none for it.
   */
  public Settings withWritten(String key, String text) {
    Setting setting = named(key, "");
    return with(setting, WrittenValue.read(setting, text, "command line"));
  }

  /**
   * Writes a file from which {@link #load} reads these settings again.
   *
   * @param file to write.
   * @throws IOException if it cannot be written.
   */
  public void store(Path file) throws IOException {
    Properties properties = new Properties();
    for (Setting setting : Setting.values()) {
      if (!get(setting).equals(setting.defaultValue())) {
        properties.setProperty(setting.key(), WrittenValue.of(get(setting)));
      }
    }
    try (Writer writer = Files.newBufferedWriter(file)) {
      properties.store(writer, null);
    }
  }

  /**
   * Whether a setting was given, in a file, as a system property or explicitly.
   *
   * @param setting to look up.
   * @return false if its default holds because nothing was said.
   */
  public boolean isGiven(Setting setting) {
    return values.containsKey(setting);
  }

  /**
   * What to tell the user of settings that were given and do nothing: the rule that took their
   * place.
   *
   * @return a line for each of them.
   */
  public List<String> warnings() {
    return values.keySet().stream()
        .filter(setting -> !setting.hasEffect())
        .map(setting -> setting.key() + " has no effect: remove it. " + setting.meaning())
        .toList();
  }

  /**
   * The same without what {@link #warnings} tells of.
   *
   * @return new settings.
   */
  public Settings inEffect() {
    Map<Setting, String> left = copy();
    left.keySet().removeIf(setting -> !setting.hasEffect());
    return new Settings(left, origin);
  }

  private Map<Setting, String> copy() {
    Map<Setting, String> copy = new EnumMap<>(Setting.class);
    copy.putAll(values);
    return copy;
  }

  /**
   * Value of a setting.
   *
   * @param setting to look up.
   * @return its value or default.
   */
  public String get(Setting setting) {
    return values.getOrDefault(setting, setting.defaultValue());
  }

  /** Returns the value after checking it against the setting's declared type and range. */
  String checked(Setting setting) {
    String value = get(setting);
    if (!setting.type().allows(value)) {
      throw refuse(setting, "must be " + setting.allowedValues());
    }
    return value;
  }

  /**
   * Returns the value of a whole-number setting.
   *
   * @param setting the setting to read.
   * @return its value or default.
   * @throws SettingsException if the value is outside {@link Setting#allowedValues}.
   */
  public long getLong(Setting setting) {
    return Long.parseLong(checked(setting));
  }

  /**
   * Returns the value of a whole-number setting whose range fits an {@code int}.
   *
   * @param setting the setting to read.
   * @return its value or default.
   * @throws SettingsException if the value is outside {@link Setting#allowedValues}.
   */
  public int getInt(Setting setting) {
    return Math.toIntExact(getLong(setting));
  }

  /**
   * Returns the value of a decimal setting.
   *
   * @param setting the setting to read.
   * @return its value or default.
   * @throws SettingsException if the value is outside {@link Setting#allowedValues}.
   */
  public double getDouble(Setting setting) {
    return Double.parseDouble(checked(setting));
  }

  /**
   * Returns the value of a setting whose key ends in a time unit.
   *
   * @param setting the setting to read.
   * @return its value or default.
   * @throws SettingsException if the value is outside {@link Setting#allowedValues}.
   * @throws IllegalArgumentException if the setting is not a duration.
   */
  public Duration getDuration(Setting setting) {
    if (setting.type() instanceof SettingType.Time time) {
      return Duration.of(getLong(setting), time.unit().toChronoUnit());
    }
    throw new IllegalArgumentException(setting.key() + " is not a duration");
  }

  /**
   * Value of a setting that is a whole number.
   *
   * @param setting to look up.
   * @param least smallest value allowed.
   * @param most greatest value allowed.
   * @return its value.
   * @throws SettingsException if it is not a number in that range.
   */
  public long getLong(Setting setting, long least, long most) {
    String text = get(setting);
    try {
      long value = Long.parseLong(text);
      if (value >= least && value <= most) {
        return value;
      }
    } catch (NumberFormatException e) {
      // said below, with the range
    }
    throw refuse(setting, "must be a whole number from " + least + " to " + most);
  }

  /**
   * Value of a setting that is a whole number.
   *
   * @param setting to look up.
   * @param least smallest value allowed.
   * @param most greatest value allowed.
   * @return its value.
   * @throws SettingsException if it is not a number in that range.
   */
  public int getInt(Setting setting, int least, int most) {
    return (int) getLong(setting, least, most);
  }

  /**
   * Value of a setting that is a number with decimals.
   *
   * @param setting to look up.
   * @param least smallest value allowed.
   * @param most greatest value allowed.
   * @return its value.
   * @throws SettingsException if it is not a number in that range.
   */
  public double getDouble(Setting setting, double least, double most) {
    try {
      double value = Double.parseDouble(get(setting));
      if (value >= least && value <= most) {
        return value;
      }
    } catch (NumberFormatException e) {
      // said below, with the range
    }
    throw refuse(setting, "must be a number from " + least + " to " + most);
  }

  /**
   * Value of a setting that is true or false.
   *
   * @param setting to look up.
   * @return its value.
   * @throws SettingsException if it is neither.
   */
  public boolean getBoolean(Setting setting) {
    return switch (get(setting)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw refuse(setting, "must be true or false");
    };
  }

  /**
   * Value of a setting that is one of the names of an enum, in lower case with '-' for '_'.
   *
   * @param setting to look up.
   * @param type the enum.
   * @param <E> the enum.
   * @return its value.
   * @throws SettingsException if it is none of them.
   */
  public <E extends Enum<E>> E getEnum(Setting setting, Class<E> type) {
    StringBuilder names = new StringBuilder();
    for (E constant : type.getEnumConstants()) {
      String name = SettingType.nameOf(constant);
      if (name.equals(get(setting))) {
        return constant;
      }
      names.append(names.length() == 0 ? "" : ", ").append(name);
    }
    throw refuse(setting, "must be one of " + names);
  }

  /**
   * The error for a value that cannot be used.
   *
   * @param setting whose value it is.
   * @param rule what it must be.
   * @return the exception, to be thrown.
   */
  public SettingsException refuse(Setting setting, String rule) {
    return new SettingsException(
        setting.key() + " = '" + get(setting) + "' (" + origin + "): " + rule);
  }
}
