package io.hotpair.engine.config;

/** Where the Aeron media driver runs ({@code hotpair.driver}). */
public enum DriverMode {
  /** The driver runs in this process. */
  EMBEDDED,
  /** The driver runs in another process, and its directory is {@code hotpair.aeron.dir}. */
  EXTERNAL
}
