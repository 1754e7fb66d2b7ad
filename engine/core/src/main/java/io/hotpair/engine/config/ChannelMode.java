package io.hotpair.engine.config;

/** How processes exchange messages ({@code hotpair.channel}). */
public enum ChannelMode {
  /** UDP multicast. */
  MULTICAST,
  /** UDP unicast to each host, for networks without multicast. */
  UNICAST,
  /** Shared memory. All processes must use the same media driver. */
  IPC
}
