package io.hotpair.transport.driver;

import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Takes wildcard ports from a range that another media driver may use too, such as the range that a
 * firewall allows. Aeron's own manager counts upwards, and assumes that the ports are free. This
 * one therefore counts downwards from the upper half, and tries each port.
 */
record SharedPortRange(int lowest, int highest) implements PortManager {
  @Override
  public InetSocketAddress getManagedPort(UdpChannel channel, InetSocketAddress requested)
      throws BindException {
    if (requested.getPort() != 0 || highest == 0) {
      return requested;
    }
    // Two of Hotpair's drivers that start together must not try the same port first.
    int count = highest - lowest + 1;
    int skipped = ThreadLocalRandom.current().nextInt((count + 1) / 2);
    for (int i = 0; i < count; i++) {
      int port = highest - (skipped + i) % count;
      InetSocketAddress address = new InetSocketAddress(requested.getAddress(), port);
      if (isFree(address)) {
        return address;
      }
    }
    throw new BindException(
        "all ports of aeron.receiver.wildcard.port.range are in use. Widen that range");
  }

  private static boolean isFree(InetSocketAddress address) {
    try {
      new DatagramSocket(address).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void freeManagedPort(InetSocketAddress address) {}
}
