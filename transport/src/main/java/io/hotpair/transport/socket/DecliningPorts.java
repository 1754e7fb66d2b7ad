package io.hotpair.transport.socket;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Which of a driver's ports decline their optional streams ({@link DeclinedStreams}). Thread-safe.
 */
public final class DecliningPorts {
  private final Map<Integer, AtomicBoolean> ports = new ConcurrentHashMap<>();

  public void set(int port, boolean isDeclining) {
    flagOf(port).set(isDeclining);
  }

  BooleanSupplier isDeclining(int port) {
    return flagOf(port)::get;
  }

  private AtomicBoolean flagOf(int port) {
    return ports.computeIfAbsent(port, key -> new AtomicBoolean());
  }
}
