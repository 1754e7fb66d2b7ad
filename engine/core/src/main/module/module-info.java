/**
 * The library that applications embed. Part of its API is in the kernel's jar, and Maven puts that
 * jar on an application's module path only if a descriptor requires it.
 *
 * <p>This module is open and exports every package, because Hotpair's automatic modules use its
 * internal packages.
 */
open module io.hotpair.core {
  requires transitive io.hotpair.kernel;
  requires io.hotpair.journal;
  requires io.hotpair.transport;
  requires io.aeron.client;
  requires io.aeron.driver;
  requires org.agrona;
  requires jdk.management;
  requires jdk.net;
  requires jdk.unsupported;
  requires static org.jspecify;

  // A client runs without these.
  requires static affinity;
  requires static chronicle.core;
  requires static com.sun.jna;

  exports io.hotpair.engine;
  exports io.hotpair.engine.backup;
  exports io.hotpair.engine.client;
  exports io.hotpair.engine.config;
  exports io.hotpair.engine.events;
  exports io.hotpair.engine.internal.adapter;
  exports io.hotpair.engine.internal.check;
  exports io.hotpair.engine.internal.client;
  exports io.hotpair.engine.internal.counters;
  exports io.hotpair.engine.internal.duty;
  exports io.hotpair.engine.internal.host;
  exports io.hotpair.engine.internal.launch;
  exports io.hotpair.engine.internal.liveness;
  exports io.hotpair.engine.internal.operator;
  exports io.hotpair.engine.internal.snapshot;
  exports io.hotpair.engine.internal.status;
  exports io.hotpair.engine.internal.storage;
  exports io.hotpair.engine.internal.text;
  exports io.hotpair.engine.internal.threads;
  exports io.hotpair.engine.internal.warmup;
  exports io.hotpair.engine.internal.watchdog;
  exports io.hotpair.engine.internal.wire;
  exports io.hotpair.engine.internal.wiring;
  exports io.hotpair.engine.replay;
  exports io.hotpair.engine.replica;
  exports io.hotpair.engine.watchdog;
}
