package io.hotpair.engine.recovery;

import io.hotpair.engine.config.ThreadingMode;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * A source and a target with a link between them. Each burst of traffic on either side also sends
 * outputs through the link, and waits for them. So a procedure that loses operations also loses
 * some that the link has carried, and the model knows which.
 */
final class LinkedSites implements AutoCloseable {
  final Site source;
  final Site target;
  final Link link;
  final Resumption resumption;
  private boolean isTargetUp;
  private boolean isSourcePruning;

  LinkedSites(Path root, int portBase, int weekends, ThreadingMode threads, long seed)
      throws IOException {
    String system = "walk-" + Integer.toHexString(root.hashCode());
    Path ofSource = root.resolve(system + "." + SystemFile.SOURCE);
    Path ofTarget = root.resolve(system + "." + SystemFile.TARGET);
    source = Site.open(ofSource, portBase, weekends, threads, seed);
    target = Site.open(ofTarget, portBase + Cluster.PORTS, weekends, threads, ~seed);
    Cluster from = source.cluster();
    Cluster to = target.cluster();
    from.layOut(
        new Component(
            system,
            SystemFile.SOURCE,
            from,
            node -> node.feeds(ChainService.STREAM, to.settings())));
    to.layOut(
        new Component(
            system,
            SystemFile.TARGET,
            to,
            node -> node.link(SystemFile.SOURCE, ChainService.STREAM, from.settings())));
    link = new Link(source, to);
    resumption = new Resumption(source, to, link);
    source.traffic().pollWhileWaitingFor(to);
    target.traffic().pollWhileWaitingFor(from);
    source.traffic().hooks(new SourceHooks());
    target.traffic().hooks(new TargetHooks());
  }

  void create() throws IOException {
    source.create();
    isTargetUp = true;
    target.create();
    link.check();
  }

  void killTarget() {
    isTargetUp = false;
    target.cluster().killNodes();
  }

  void startTarget() throws IOException {
    target.cluster().startReplicas();
    isTargetUp = true;
  }

  /** Whether the source deletes its old outputs just before the target loses history. */
  void pruneSourceBeforeLoss(boolean isPruning) {
    isSourcePruning = isPruning;
  }

  private final class SourceHooks implements Traffic.Hooks {
    @Override
    public void afterRun() throws IOException {
      if (isTargetUp) {
        link.catchUp();
      }
    }
  }

  private final class TargetHooks implements Traffic.Hooks {
    @Override
    public void beforeRun() throws IOException {
      source.traffic().run();
    }

    @Override
    public void afterDoomedRun() throws IOException {
      if (isSourcePruning) {
        source.procedures().prune(Variant.parse("prune:full"));
      }
    }

    @Override
    public void onLossAfter(long sequence) {
      link.model.loseAfter(sequence);
    }
  }

  @Override
  public String toString() {
    return "The source:\n" + source.cluster() + "\nThe target:\n" + target.cluster();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(target, source);
  }
}
