/**
 * Converts protocol messages to and from the transport's SBE frames, for messages that more than
 * one kind of process uses. This package makes no decisions.
 */
package io.hotpair.engine.internal.wire;
