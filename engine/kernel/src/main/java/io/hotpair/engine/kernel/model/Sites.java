package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's two sites, or none (X1). A new cluster starts in the first. The methods allocate
 * nothing.
 */
public record Sites(List<Site> all) {
  public static final Sites NONE = new Sites(List.of());

  public boolean exist() {
    return !all.isEmpty();
  }

  /** Returns the site of a node or watchdog, or null if it has none. */
  public @Nullable Site of(int processId) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).has(processId)) {
        return all.get(i);
      }
    }
    return null;
  }

  /** Throws an {@link IllegalArgumentException} for an operator if there is no such site. */
  public Site named(String name) {
    if (!exist()) {
      throw new IllegalArgumentException("this watchdog's settings have no hotpair.sites");
    }
    return all.stream()
        .filter(site -> site.name().equals(name))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no site '"
                    + name
                    + "', only "
                    + all.get(0).name()
                    + " and "
                    + all.get(1).name()));
  }

  public Site other(Site site) {
    return all.get(all.get(0).equals(site) ? 1 : 0);
  }

  /**
   * Returns the active site, which is the primary's. During a switch, it is the site where the
   * switch began. The sites must exist.
   */
  public Site active(View view, SiteState state) {
    Site site = of(state.originId());
    if (site == null) {
      site = of(view.primaryId());
    }
    return site == null ? all.get(0) : site;
  }

  /** Returns the nodes that are no members and may not join, with one bit per node id. */
  public long inactiveNodes(View view, SiteState state) {
    if (!exist() || state.phase() == SiteState.Phase.SWITCHING) {
      return 0;
    }
    long inactive = other(active(view, state)).nodes();
    for (int i = 0; i < view.members().size(); i++) {
      inactive &= ~(1L << view.members().get(i).nodeId());
    }
    return inactive;
  }
}
