package io.hotpair.engine.internal.adapter;

import java.util.Collection;

/**
 * The settings of a node's adapters.
 *
 * @param nodeIds the ids of all nodes, excluding observers.
 */
public record AdapterSettings(
    String clusterName,
    Collection<Integer> nodeIds,
    long heartbeatIntervalNs,
    RegistrationTimings registration) {}
