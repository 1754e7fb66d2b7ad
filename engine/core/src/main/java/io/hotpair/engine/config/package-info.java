/**
 * Defines the settings, with their names, defaults and descriptions. Values come from code or from
 * a {@code .properties} file. System properties override the file.
 *
 * <pre>{@code
 * Settings settings = Settings.load(Path.of("node-a.properties")).with(Setting.NODE_ID, 0);
 * }</pre>
 *
 * <p>This package must never depend on the code that uses a setting.
 */
package io.hotpair.engine.config;
