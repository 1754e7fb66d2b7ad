package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.DiskDamage;
import java.io.IOException;
import java.util.List;
import org.agrona.CloseHelper;

/** Runs the client and the subscriber, and compares all that can be observed with the model. */
final class Traffic implements AutoCloseable {
  static final int BURST = 10;

  /** More than a segment of the output log, and more than a transfer window. */
  private static final int BULK_BYTES = Cluster.OUTPUT_LOG_BYTES / 6;

  /** A pruned log can be this small: retention leaves room, and a segment can be half the limit. */
  private static final int FULL_LOG_BYTES = Cluster.OUTPUT_LOG_BYTES / 4;

  final Gateway gateway;
  private final ReferenceModel model = new ReferenceModel();
  private final Cluster cluster;

  private final Subscriber subscriber;
  private Hooks hooks = new Hooks() {};

  /** Lets a system keep its link in step with this cluster's traffic, inside any procedure. */
  interface Hooks {
    default void beforeRun() throws IOException {}

    default void afterRun() throws IOException {}

    /** The traffic that is about to be lost has been acknowledged. */
    default void afterDoomedRun() throws IOException {}

    default void onLossAfter(long sequence) {}
  }

  Traffic(Cluster cluster) {
    this.cluster = cluster;

    gateway = new Gateway(cluster, model);
    subscriber = new Subscriber(cluster);
    cluster.whileWaiting(subscriber::poll);
  }

  /** Keeps the subscriber alive while the walk waits for another cluster. */
  void pollWhileWaitingFor(Cluster other) {
    other.whileWaiting(subscriber::poll);
  }

  void hooks(Hooks value) {
    hooks = value;
  }

  /** Returns the outputs of the acknowledged operations. */
  List<Long> outputs() {
    return model.outputs();
  }

  /** Restarts the client and the subscriber, as a new cluster id or new settings require. */
  void restart() throws IOException {
    subscriber.restart();
    gateway.restart();
  }

  /** Has some operations acknowledged and their outputs received. Returns the last sequence. */
  long run() throws IOException {
    hooks.beforeRun();
    gateway.submitBurst(BURST);
    gateway.awaitAnswers();
    subscriber.check(model.outputs());
    hooks.afterRun();
    return model.lastSequence();
  }

  /** Has some operations rejected. Returns the last sequence. */
  long runWithoutOutputs() throws IOException {
    for (int i = 0; i < BURST; i++) {
      gateway.submit(ChainService.INVALID);
    }
    gateway.awaitAnswers();
    return model.lastSequence();
  }

  /** Appends a segment's worth of records, and a segment's worth of outputs. */
  void fillSegments() throws IOException {
    gateway.submitBurst(Cluster.SEGMENT_RECORDS);
    publish(BULK_BYTES);
  }

  /** Publishes in portions, so that retention never overtakes the subscriber. */
  void publish(int bytes) throws IOException {
    for (int published = 0; published < bytes; published += BULK_BYTES) {
      for (int i = 0; i < BULK_BYTES / Outputs.MAX_LENGTH; i++) {
        gateway.submit(ChainService.BULKY);
      }
      run();
    }
  }

  /** Allows the replicas to delete all outputs so far. */
  void expireOutputs() {
    model.expireOutputs();
  }

  /** Runs traffic that is about to be lost, together with a generation of the name. */
  void runDoomed() throws IOException {
    run();
    gateway.restart();
    run();
    hooks.afterDoomedRun();
  }

  /** Accepts a stated loss. Returns whether it includes acknowledged operations. */
  boolean loseAfter(long sequence) {
    boolean isLoss = model.loseAfter(sequence);
    subscriber.onLossAfter(model.outputs().size());
    hooks.onLossAfter(sequence);
    return isLoss;
  }

  /** Expects a new history that starts from the current state. Returns that state. */
  long forgetHistory() {
    subscriber.forget();
    return model.forgetHistory();
  }

  /** Checks the session that has lived through a step, a new session, and every replica. */
  void check() throws IOException {
    NodeHost primary = cluster.settle().primary();
    gateway.awaitAnswers();
    awaitState(primary);
    run();
    gateway.restart();
    checkReplicas();
  }

  /** Checks the state, the snapshots and the output log of every node and observer. */
  void checkReplicas() throws IOException {
    run();
    for (NodeHost replica : cluster.replicas()) {
      awaitState(replica);
      assertEquals(List.of(), replica.foreignSnapshots(), "snapshots of another history");
    }
    cluster.await("every replica stores the retained outputs", this::areOutputsStored);
  }

  private boolean areOutputsStored() {
    List<Long> all = model.outputs();
    int fewest = all.size();
    for (NodeHost replica : cluster.replicas()) {
      List<Long> stored = replica.storedOutputs();
      if (stored.isEmpty()
          || !stored.equals(all.subList(Math.max(0, all.size() - stored.size()), all.size()))) {
        return false;
      }
      if (replica.outputLogBytes() >= FULL_LOG_BYTES) {
        model.onFullLog(stored.size());
      }
      fewest = Math.min(fewest, stored.size());
    }
    return fewest >= model.retainedOutputs(BULK_BYTES);
  }

  /** Runs bursts until the primary has stored several operations in one journal entry. */
  void runUntilBatched() throws IOException {
    DiskDamage journal = new DiskDamage(cluster.settle().primary().directory);
    for (int bursts = 1; !journal.continuesBatch(run()); bursts++) {
      assertTrue(bursts < 1_000, "the journal has no batch of several operations");
    }
  }

  void awaitState(NodeHost replica) throws IOException {
    cluster.await(
        "node "
            + replica.id
            + " has the state that was acknowledged at record "
            + model.lastSequence(),
        () -> replica.service().state() == model.state());
  }

  @Override
  public void close() {
    CloseHelper.closeAll(gateway, subscriber);
  }
}
