/**
 * What a node needs from outside, apart from its journal: the network, snapshots, time and limits.
 */
package io.hotpair.engine.kernel.node.ports;
