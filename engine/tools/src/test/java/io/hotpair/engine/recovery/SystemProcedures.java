package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.recovery.SystemStep.InCluster;
import io.hotpair.engine.recovery.SystemStep.OfLink;
import java.io.IOException;
import java.util.Set;

/** Takes the steps of a system walk. Each step leaves the link running. */
final class SystemProcedures {
  private static final Variant FAILOVER = Variant.parse("failover");

  /** These lose only records that are not fsynced, which the target never confirms (K2). */
  private static final Set<Step> POWER_CUTS = Set.of(Step.POWER_FAILURE, Step.ACCEPT);

  private final LinkedSites sites;
  private final Site source;
  private final Site target;
  private final Link link;
  private int stops;

  SystemProcedures(LinkedSites sites) {
    this.sites = sites;
    source = sites.source;
    target = sites.target;
    link = sites.link;
  }

  void take(SystemStep step) throws IOException, InterruptedException {
    if (step instanceof InCluster inCluster) {
      takeInCluster(inCluster);
    } else if (step == OfLink.SKIP) {
      skipDelivery();
    } else {
      buildBacklog();
    }
    target.traffic().check();
    link.check();
    if (link.isStopped()) {
      // The other stops show that the link follows a restored source without a restart.
      if (stops++ % 2 == 0) {
        checkThatStopLasts();
      }
      sites.resumption.run();
      source.traffic().run();
      link.check();
      assertFalse(link.isStopped(), "the link has stopped again");
    }
  }

  private void takeInCluster(InCluster step) throws IOException, InterruptedException {
    switch (step.scope()) {
      case SOURCE -> source.take(step.variant());
      case SOURCE_ALONE -> {
        sites.killTarget();
        source.take(step.variant());
        sites.startTarget();
      }
      case TARGET, TARGET_LATE -> {
        sites.pruneSourceBeforeLoss(step.scope() == SystemStep.Scope.TARGET_LATE);
        source.traffic().gateway.submitBurst(Traffic.BURST); // in flight during a failover
        target.take(step.variant());
        assertFalse(
            link.isStopped() && POWER_CUTS.contains(step.variant().step()),
            "the target has confirmed outputs that it had not fsynced");
      }
    }
  }

  /** The target throws on an output, and the operator skips it and installs a fixed build. */
  private void skipDelivery() throws IOException {
    Gateway gateway = source.traffic().gateway;
    gateway.submitBurst(Traffic.BURST);
    gateway.submit(ChainService.poison(target.cluster().build()));
    gateway.awaitAnswers();
    int number = source.traffic().outputs().size();
    gateway.submitBurst(Traffic.BURST);
    gateway.awaitAnswers();
    link.model.onSkip(
        target.procedures().skipFailedOperation(), number, source.traffic().outputs());
    target.traffic().check();
    link.check();
    target.procedures().upgrade();
  }

  /** The source exceeds its output log's limit, and fails over, while the target is down (K2). */
  private void buildBacklog() throws IOException, InterruptedException {
    sites.killTarget();
    source.traffic().publish(Cluster.OUTPUT_LOG_BYTES);
    source.take(FAILOVER);
    source.traffic().publish(Cluster.OUTPUT_LOG_BYTES / 8);
    sites.startTarget();
  }

  private void checkThatStopLasts() throws IOException, InterruptedException {
    target.cluster().completePair();
    target.traffic().checkReplicas();
    sites.killTarget();
    sites.startTarget();
    target.traffic().check();
    link.check();
    assertTrue(link.isStopped(), "a restart has ended the stop");
    target.take(FAILOVER);
    link.check();
    assertTrue(link.isStopped(), "a failover has ended the stop");
  }
}
