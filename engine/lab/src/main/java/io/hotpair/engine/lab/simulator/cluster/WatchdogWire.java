package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.watchdog.ViewWriter;
import io.hotpair.engine.internal.watchdog.WatchdogInbox;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.cluster.SimRoutes.Need;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.SimSink;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.Sizes;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlPublisher;
import io.hotpair.transport.message.FrameReceiver;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;

/** The production encoder and decoder of one simulated watchdog process. */
public final class WatchdogWire implements ViewSender {
  private final SimRun sim;
  private final Register register;
  private final Map<Integer, Frame> lastViews = new HashMap<>();
  private final WatchdogInbox inbox;
  private final FrameReceiver receiver;
  private final ControlPublisher control;
  private final ViewWriter writer;
  private Frame lastSent;

  /** Creates the encoder and decoder. The frames that the watchdog sends go to {@code network}. */
  WatchdogWire(
      SimRun sim,
      Register register,
      Roster roster,
      SimClock clock,
      BiConsumer<Frame, Need> network) {
    this.sim = sim;
    this.register = register;
    NanoClock monotonic = () -> clock.monotonicNs(sim.nowNs());
    HostClocks clocks =
        new HostClocks(Topology.WATCHDOG_ID, () -> clock.wallNs(sim.nowNs()), monotonic);
    ClusterId cluster = new ClusterId((other, source) -> {});
    if (register.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(register.clusterId());
    }
    inbox =
        new WatchdogInbox(
            register.cluster(), cluster, new Notices(), RunParameters.DISCOVERY_NS, clocks);
    receiver = FrameReceiver.of(new ControlAdapter(inbox, sim.rejections(), cluster));
    control =
        new ControlPublisher(
            sink(cluster, frame -> network.accept(frame, Need.REQUIRED)),
            sink(cluster, frame -> network.accept(frame, Need.OPTIONAL)));
    writer = new ViewWriter(control, register, roster, cluster, clocks, () -> {});
  }

  private SimSink sink(ClusterId cluster, Consumer<Frame> network) {
    return new SimSink(
        StreamType.CONTROL,
        Sizes.Streams.USUAL,
        cluster,
        frame -> {
          lastSent = frame;
          network.accept(frame);
          return SendResult.SENT;
        });
  }

  void deliverTo(WatchdogProtocol protocol) {
    inbox.deliverTo(protocol);
  }

  void receive(Frame frame) {
    receiver.receive(frame.clusterId(), frame.buffer());
  }

  @Override
  public void tell(View view, int nodeId, long incarnation) {
    writer.tell(view, nodeId, incarnation);
    lastViews.put(nodeId, lastSent);
  }

  @Override
  public void remind(View view, int nodeId, long incarnation) {
    writer.remind(view, nodeId, incarnation);
    lastViews.put(nodeId, lastSent);
  }

  @Override
  public void ask(long registerId, Timeline timeline) {
    sim.checks().onBallot(registerId);
    writer.ask(registerId, timeline);
  }

  @Override
  public void answer(RegistrationRequest request, RegistrationResponse answer) {
    if (answer.isAccepted() && request.incarnation() == 0) {
      sim.builds().onRegistered(request, register.metadata().wireVersion());
    }
    writer.answer(request, answer);
  }

  /** Returns the last view that this process sent to a node, or null. */
  public Frame lastViewTo(int nodeId) {
    return lastViews.get(nodeId);
  }

  public ControlPublisher control() {
    return control;
  }
}
