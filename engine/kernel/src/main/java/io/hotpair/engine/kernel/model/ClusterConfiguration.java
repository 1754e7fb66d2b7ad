package io.hotpair.engine.kernel.model;

/**
 * The cluster configuration: the settings that must match on all nodes and clients. It is stored in
 * the register.
 *
 * @param operationMaxLength the maximum length of an operation, in bytes
 * @param sessionWindow the maximum number of unanswered operations in a session
 * @param digestInterval the number of records between digests
 */
public record ClusterConfiguration(
    int operationMaxLength, int sessionWindow, long digestInterval) {}
