package io.hotpair.engine.config;

/** Where the Aeron media driver runs ({@code hotpair.driver}). */
public enum DriverMode {
  /** In this process. */
  EMBEDDED,
  /** In another process, whose directory is {@code hotpair.aeron.dir}. */
  EXTERNAL
}
