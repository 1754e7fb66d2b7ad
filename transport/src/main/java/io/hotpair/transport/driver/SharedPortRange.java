package io.hotpair.transport.driver;

import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;

/**
 * Takes wildcard ports from a range that another media driver may use too, such as the range that a
 * firewall allows. Aeron's own manager counts upwards, and assumes that the ports are free. This
 * one therefore counts downwards, and tries each port.
 */
record SharedPortRange(int lowest, int highest) implements PortManager {
  @Override
  public InetSocketAddress getManagedPort(UdpChannel channel, InetSocketAddress requested)
      throws BindException {
    if (requested.getPort() != 0 || highest == 0) {
      return requested;
    }
    for (int port = highest; port >= lowest; port--) {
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
