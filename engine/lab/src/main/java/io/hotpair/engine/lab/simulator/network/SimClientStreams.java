package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.lab.simulator.plan.Sizes;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.Reassembly;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.FrameReceiver;
import io.hotpair.transport.streams.ClientStreams;
import java.util.Queue;

/** The streams that the sessions and subscribers of one simulated process share. */
public final class SimClientStreams implements ClientStreams {
  /** The client's host. */
  public interface Network {
    SendResult toNodes(Frame frame);

    SendResult toObserver(Frame frame);

    /** Returns the frames that have arrived and were not read yet. */
    Queue<Frame> arrived();

    /** Returns the address at which the host listens now. */
    String responseChannel();
  }

  private final Network network;
  private final Sizes.Streams lengths;

  public SimClientStreams(Network network, Sizes.Streams lengths) {
    this.lengths = lengths;
    this.network = network;
  }

  @Override
  public FrameSink ingress(ClusterId cluster) {
    return new SimSink(StreamType.INGRESS, lengths, cluster, network::toNodes);
  }

  @Override
  public FrameSink toObserver(int observerId, int length, ClusterId cluster) {
    return new SimSink(StreamType.INGRESS, lengths, cluster, network::toObserver);
  }

  @Override
  public void carryOperations(int length) {
    throw new AssertionError("the simulated streams cannot carry " + length + " bytes");
  }

  @Override
  public String responseChannel() {
    return network.responseChannel();
  }

  @Override
  public int responseStreamId() {
    return 1;
  }

  @Override
  public int poll(Reassembly handler, int limit) {
    int count = Math.min(limit, network.arrived().size());
    for (int i = 0; i < count; i++) {
      Frame frame = network.arrived().remove();
      new FrameReceiver(handler).receive(frame.clusterId(), frame.buffer());
    }
    return count;
  }

  @Override
  public void onError(RuntimeException error) {
    throw error;
  }

  @Override
  public boolean isOneWay() {
    return false;
  }

  @Override
  public void close() {
    // The network keeps no state for a client.
  }
}
