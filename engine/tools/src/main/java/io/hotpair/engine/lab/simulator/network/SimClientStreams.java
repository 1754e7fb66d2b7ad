package io.hotpair.engine.lab.simulator.network;

import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerAdapter;
import io.hotpair.transport.message.FrameReceiver;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.streams.ClientStreams;
import java.util.List;

/** The streams of one simulated client connection. */
public final class SimClientStreams implements ClientStreams {
  /** The client's host. */
  public interface Network {
    SendResult toNodes(Frame frame);

    SendResult toObserver(Frame frame);

    /** Returns the frames that have arrived in this step. */
    List<Frame> arrived();
  }

  private final Network network;
  private final String channel;
  private final ClusterId cluster;
  private final AnswerAdapter adapter;
  private final FrameReceiver receiver;
  private final IngressPublisher ingress;

  public SimClientStreams(
      Network network, String channel, ClusterId cluster, AnswerAdapter adapter) {
    this.network = network;
    this.channel = channel;
    this.cluster = cluster;
    this.adapter = adapter;
    receiver = new FrameReceiver(adapter);
    ingress = new IngressPublisher(new SimSink(StreamType.INGRESS, cluster, network::toNodes));
  }

  @Override
  public IngressPublisher ingress() {
    return ingress;
  }

  @Override
  public void carryOperations(int length) {
    assert length <= ingress.maxLength() : length;
  }

  @Override
  public IngressPublisher toObserver(int observerId, int length) {
    return new IngressPublisher(new SimSink(StreamType.INGRESS, cluster, network::toObserver));
  }

  @Override
  public String responseChannel() {
    return channel;
  }

  @Override
  public int responseStreamId() {
    return 1;
  }

  @Override
  public long answeringCluster() {
    return adapter.clusterId();
  }

  @Override
  public String answeringSource() {
    return adapter.source();
  }

  @Override
  public int poll(int limit) {
    network.arrived().forEach(frame -> receiver.receive(frame.clusterId(), frame.buffer()));
    return network.arrived().size();
  }

  @Override
  public void close() {
    ingress.close();
  }
}
