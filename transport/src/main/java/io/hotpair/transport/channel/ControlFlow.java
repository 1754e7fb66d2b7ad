package io.hotpair.transport.channel;

import io.aeron.driver.MaxMulticastFlowControl;

/**
 * Never lets a control stream wait for its receivers, so that old heartbeats cannot pile up (N2).
 */
final class ControlFlow extends MaxMulticastFlowControl {
  @Override
  public long onIdle(long timeNs, long senderLimit, long senderPosition, boolean isEos) {
    return Math.max(senderLimit, senderPosition + DriverSettings.CONTROL_TERM_LENGTH / 2);
  }
}
