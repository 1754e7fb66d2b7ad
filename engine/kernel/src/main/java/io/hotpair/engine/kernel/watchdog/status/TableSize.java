package io.hotpair.engine.kernel.watchdog.status;

/** The current size of one of the watchdog's tables, and the bound that it never exceeds (L3). */
public record TableSize(String name, int size, int limit) {}
