package io.hotpair.engine.internal.node;

/** A node's id, protocol intervals and pipeline sizes. */
public record NodeSettings(int nodeId, ProtocolSettings protocol, PipelineSettings pipeline) {}
