package io.hotpair.engine.kernel.node.ports;

import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;

/**
 * The host's clocks. The wall clock provides record timestamps, and the monotonic clock measures
 * intervals.
 */
public record NodeClocks(EpochNanoClock wall, NanoClock monotonic) {}
