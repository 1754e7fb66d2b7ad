package io.hotpair.engine.kernel.node.ports;

import io.hotpair.engine.kernel.node.membership.ProtocolSettings;

/** A node's id, protocol intervals and pipeline sizes. */
public record NodeSettings(int nodeId, ProtocolSettings protocol, PipelineSettings pipeline) {}
