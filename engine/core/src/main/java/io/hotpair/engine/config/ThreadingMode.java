package io.hotpair.engine.config;

/** How a process spreads its work over threads ({@code hotpair.threads}). */
public enum ThreadingMode {
  /** One thread does all duty cycles and drives the media driver. Use this with few cores. */
  SHARED,
  /** Sequencing and applying have a thread each, and the media driver has three. */
  DEDICATED
}
