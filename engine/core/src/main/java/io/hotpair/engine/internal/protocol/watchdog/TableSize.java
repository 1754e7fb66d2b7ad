package io.hotpair.engine.internal.protocol.watchdog;

/** The current size of one of the watchdog's tables, and the bound that it never exceeds (L3). */
public record TableSize(String name, int size, int limit) {}
