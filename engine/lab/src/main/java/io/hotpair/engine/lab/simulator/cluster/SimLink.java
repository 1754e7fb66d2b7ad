package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.service.Forwarded;
import io.hotpair.engine.lab.simulator.service.Publishing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A link from one simulated cluster to another. Both ends run the production code. */
public final class SimLink {
  /** The name under which the target knows the link. */
  static final String NAME = "other." + Forwarded.STREAM;

  /** The name under which the source knows the link. */
  static final String HOLD_NAME = LinkHolds.nameOf(Forwarded.STREAM, RunParameters.CLUSTER_NAME);

  private final SimRun source;
  private final SimRun target;
  private final SimRandom random;
  private final LinkChecks checks;
  private final LinkOperator operator;

  /** The latest host at each of the target's endpoints in the source's network. */
  private final Map<Integer, LinkHost> hosts = new HashMap<>();

  private final Map<SimNode, HoldCheck> holds = new HashMap<>();
  private long sourceId = RunParameters.CLUSTER_ID;

  SimLink(SimRun source, SimRun target, SimRandom random) {
    this.source = source;
    this.target = target;
    this.random = random;
    checks = new LinkChecks(this);
    operator = new LinkOperator(this, random.split());
    source.feedInto(this);
    target.feedFrom(this);
  }

  Publishing publishing() {
    return new Publishing(
        true,
        true,
        target.parameters().has(Fault.SKIPPED_OPERATION),
        source.parameters().has(Fault.LONG_ANSWER));
  }

  /** Creates the holds of a starting process of the source. */
  LinkHolds newHolds(SimNode node) {
    LinkHolds created = new LinkHolds(List.of(HOLD_NAME), source.capacities());
    holds.put(node, new HoldCheck(this, node, created));
    return created;
  }

  /** Call this after each step of a source's node. */
  void checkHold(SimNode node) {
    holds.get(node).afterDutyCycle();
  }

  /** Notes a confirmation that a source's node has received. */
  void onConfirmation(SimNode node, Frame frame) {
    if (!node.isObserver()) {
      holds.get(node).onConfirmation(frame);
    }
  }

  /** Returns whether no member of the source holds an output for this link. */
  boolean isHoldReleased() {
    return source.watchdog().view().members().stream()
        .map(source::processOf)
        .allMatch(node -> holds.get(node).isReleased());
  }

  /** Gives a starting process of the target its subscriber. */
  void connect(SimNode node) {
    LinkHost host = new LinkHost(this, node, endpointOf(node), random.anyLong());
    hosts.put(host.endpoint(), host);
    node.pipeline().links().add(NAME, host.subscriber());
  }

  void disconnect(SimNode node) {
    hosts.get(endpointOf(node)).die(random);
  }

  /** Returns the endpoint of a target's process in the source's network. */
  public int endpointOf(SimNode node) {
    return source.endpoints().ofLink(target.processes().indexOf(node));
  }

  AnswerReceiver receiver(int endpoint) {
    return hosts.get(endpoint);
  }

  /**
   * Gives the source another cluster id on the link's network. The target then sees a restored
   * cluster, or one that was created from scratch.
   */
  public void replaceSource(boolean isRestored) {
    int lineage = Lineage.of(sourceId) + (isRestored ? 0 : 1);
    sourceId = Lineage.clusterId(lineage, (int) sourceId + 1);
    source.event("operator", "replaces the cluster with one of lineage #", lineage);
  }

  /** Keeps the operator from resuming the link for a while. */
  public void delayOperator(long forNs) {
    operator.delay(forNs);
  }

  /** Returns the cluster id that the target sees. */
  long sourceId() {
    return sourceId;
  }

  public SimRun source() {
    return source;
  }

  public SimRun target() {
    return target;
  }

  LinkOperator operator() {
    return operator;
  }

  LinkChecks checks() {
    return checks;
  }
}
