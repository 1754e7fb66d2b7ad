package io.hotpair.engine.protocol;

/**
 * A member of a view. A member is one run (incarnation) of a node's process.
 *
 * @param nodeId the node's id, 0 or more.
 * @param incarnation identifies the run of the process. The number increases at every restart.
 */
public record Member(int nodeId, long incarnation) {}
