/**
 * Process identity: what a node's process reports when it registers, and what the register stores
 * about it. The protocol relies on one guarantee: a later incarnation of a node implies that the
 * earlier process is dead, and that the new process has the same journal. This package verifies
 * that guarantee instead of assuming it.
 */
package io.hotpair.engine.internal.protocol.identity;
