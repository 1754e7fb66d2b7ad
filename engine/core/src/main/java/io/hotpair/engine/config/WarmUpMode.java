package io.hotpair.engine.config;

/** What a node warms up after it has started ({@code hotpair.warm.up}). */
public enum WarmUpMode {
  /**
   * The failover code and the whole data path. The data path includes scratch instances of the
   * service.
   */
  FULL,

  /** The failover code only. No instance of the service takes part. */
  FAILOVER,

  /** Nothing. The node reports that it is warm at once. */
  OFF,
  /**
   * The default: the failover code and the whole data path. A stand-in replaces the service, unless
   * the replica has a warm-up generator.
   */
  AUTO;

  /** Unlike a system property, this variable also reaches the nodes that a test starts. */
  private static final String VARIABLE = "HOTPAIR_WARM_UP";

  /**
   * Returns the mode in effect: the setting if it is given, and otherwise the environment variable
   * {@code HOTPAIR_WARM_UP} or the default.
   *
   * @throws SettingsException if the value is invalid.
   */
  public static WarmUpMode of(Settings settings) {
    return of(settings, System.getenv().getOrDefault(VARIABLE, ""));
  }

  static WarmUpMode of(Settings settings, String variable) {
    if (settings.isGiven(Setting.WARM_UP) || variable.isBlank()) {
      return settings.getEnum(Setting.WARM_UP, WarmUpMode.class);
    }
    try {
      return settings
          .with(Setting.WARM_UP, variable.strip())
          .getEnum(Setting.WARM_UP, WarmUpMode.class);
    } catch (SettingsException e) {
      throw new SettingsException(
          VARIABLE
              + "='"
              + variable
              + "' must be "
              + Setting.WARM_UP.allowedValues()
              + ". Correct the environment variable, or unset it.");
    }
  }
}
