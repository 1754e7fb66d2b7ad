package io.hotpair.engine.operator.doctor;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;

/**
 * Traffic that one host must be able to send to another.
 *
 * @param group the multicast group, or null for unicast
 * @param port the destination port, or 0 for an ephemeral port
 * @param ttl the time to live of multicast datagrams
 */
record Flow(
    Purpose purpose, InetAddress from, InetAddress to, InetAddress group, int port, int ttl) {
  Flow(Purpose purpose, InetAddress from, InetAddress to, int port) {
    this(purpose, from, to, null, port, 0);
  }

  enum Purpose {
    CONTROL,
    CONTROL_STATUS,
    RECORDS,
    RECORDS_STATUS,
    INGRESS,
    INGRESS_STATUS,
    ANSWERS,
    LIVENESS,
    DOCTOR;

    /** Returns the purpose of the status messages and NAKs for a multicast stream. */
    Purpose status() {
      return valueOf(name() + "_STATUS");
    }

    boolean isStatus() {
      return name().endsWith("_STATUS");
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  boolean isTcp() {
    return purpose == Purpose.LIVENESS;
  }

  /** Returns whether the flow has a fixed port that the cluster's processes bind. */
  boolean hasClusterPort() {
    return port != 0 && purpose != Purpose.DOCTOR;
  }

  InetSocketAddress destination() {
    return new InetSocketAddress(group == null ? to : group, port);
  }

  @Override
  public String toString() {
    String ports = (isTcp() ? "TCP " : "UDP ") + (port == 0 ? "ephemeral ports" : port);
    return ports
        + (group == null ? "" : " of group " + group.getHostAddress())
        + " ("
        + purpose
        + ")";
  }
}
