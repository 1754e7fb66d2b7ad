package io.hotpair.engine.lab.simulator.service;

/**
 * The outputs of a {@link SimService}.
 *
 * @param hasOutputs whether the service declares streams.
 * @param isForwarding whether it publishes {@link Forwarded} outputs for a link.
 * @param mayPoison whether a few of those make the link's target throw.
 * @param mayOversize whether a few of those are too long for the link's target.
 */
public record Publishing(
    boolean hasOutputs, boolean isForwarding, boolean mayPoison, boolean mayOversize) {}
