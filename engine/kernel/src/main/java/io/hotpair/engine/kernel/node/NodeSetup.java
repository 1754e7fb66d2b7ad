package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.outputs.LaggingFeeds;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.journal.Journal;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node needs to be part of a real cluster.
 *
 * @param isObserver whether the node replicates and answers queries, but never joins a view (P12).
 * @param nodeIds the configured nodes, all of which must support a new rules version.
 * @param register the node's copy of the register, which a standby watchdog needs to take over.
 * @param outputs where the service's outputs go.
 */
public record NodeSetup(
    boolean isObserver,
    Collection<Integer> nodeIds,
    @Nullable StoredRegister register,
    @Nullable OutputPorts outputs,
    Sites sites) {
  /** For a node that stores no view and sends no outputs, as in a warm-up. */
  public static final NodeSetup SCRATCH = new NodeSetup(false, List.of(), null, null);

  /** For a cluster without sites. */
  public NodeSetup(
      boolean isObserver,
      Collection<Integer> nodeIds,
      @Nullable StoredRegister register,
      @Nullable OutputPorts outputs) {
    this(isObserver, nodeIds, register, outputs, Sites.NONE);
  }

  /**
   * The storage of a node's outputs.
   *
   * @param log opens the output log. It is called only if the service publishes outputs.
   * @param late serves lagging subscribers on a separate thread.
   */
  public record OutputPorts(Supplier<Journal> log, LaggingFeeds late, LinkHolds holds) {}
}
