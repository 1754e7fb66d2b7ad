package io.hotpair.transport.socket;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.memory.StreamBudget;
import io.hotpair.transport.memory.StreamBudget.Lease;
import io.hotpair.transport.memory.StreamBudget.Pool;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.collections.Hashing;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.CountersManager;

/**
 * Charges each of a driver's images to the {@link StreamBudget}. An image's congestion control is
 * the only object that Aeron lets an application create and close together with the image.
 */
public final class ImageAdmission implements CongestionControlSupplier {
  private final StreamBudget budget;

  /**
   * The streams that passed {@link #admits}, but then lost the memory to another stream or driver.
   * Aeron creates images asynchronously, so a burst of setups can pass before any is charged. Their
   * images get no frames, so they stay unwritten and time out. Failing their creation instead would
   * make Aeron ignore those streams for ever.
   */
  private final Queue<Long> starved = new ConcurrentLinkedQueue<>();

  public ImageAdmission(StreamBudget budget) {
    this.budget = budget;
  }

  /** Returns whether the driver may see a setup frame. Call this on the receiver thread. */
  boolean admits(SetupFlyweight setup) {
    if (isStarved(setup.sessionId(), setup.streamId())) {
      return false;
    }
    return setup.streamId() == DriverSettings.PREPARING_STREAM // never gets an image
        || budget.hasRoom(Pool.ofImage(setup.streamId()), setup.sessionId(), setup.termLength());
  }

  /** Returns whether a stream's image has no memory, so that its frames must be dropped. */
  boolean isStarved(int sessionId, int streamId) {
    return !starved.isEmpty() && starved.contains(Hashing.compoundKey(sessionId, streamId));
  }

  void onIngressHeartbeat(DataHeaderFlyweight heartbeat) {
    if ((heartbeat.flags() & DataHeaderFlyweight.EOS_FLAG) != 0) {
      budget.onEndOfIngress(heartbeat.sessionId());
    }
  }

  @Override
  public CongestionControl newInstance(
      long id,
      UdpChannel channel,
      int streamId,
      int sessionId,
      int term,
      int mtu,
      InetSocketAddress control,
      InetSocketAddress source,
      NanoClock clock,
      MediaDriver.Context context,
      CountersManager counters) {
    Lease lease = budget.lease(Pool.ofImage(streamId), sessionId, term);
    if (lease == null) {
      starved.add(Hashing.compoundKey(sessionId, streamId));
    }
    // A transfer to a distant replica may need all of the window that its sender provides.
    CongestionWindow window =
        streamId == StreamKind.CATCH_UP.streamId()
            ? CongestionWindow.adaptive(Math.min(term / 2, context.socketRcvbufLength()), mtu)
            : CongestionWindow.fixed(Math.min(term / 2, context.initialWindowLength()));
    return new StaticWindowCongestionControl(
        id, channel, streamId, sessionId, term, mtu, control, source, clock, context, counters) {
      @Override
      public int initialWindowLength() {
        return window.length();
      }

      @Override
      public long onTrackRebuild(
          long nowNs, long read, long reported, long highest, long from, long to, boolean hasLoss) {
        window.onProgress(to, hasLoss);
        return CongestionControl.packOutcome(window.length(), false);
      }

      @Override
      public void close() {
        if (lease == null) {
          starved.remove(Hashing.compoundKey(sessionId, streamId));
        } else {
          budget.release(lease, null);
        }
      }
    };
  }
}
