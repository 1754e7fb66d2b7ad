package io.hotpair.engine.config;

/**
 * Thrown when a setting is invalid. The message names the setting, the origin of its value, and the
 * allowed values.
 */
public final class SettingsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the setting and the remedy. */
  public SettingsException(String message) {
    super(message);
  }
}
