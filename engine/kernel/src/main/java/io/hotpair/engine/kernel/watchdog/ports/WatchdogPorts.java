package io.hotpair.engine.kernel.watchdog.ports;

/** Everything through which a watchdog reaches the outside. The time comes with each call. */
public record WatchdogPorts(Register register, ViewSender sender, WatchdogEvents events) {}
