/**
 * A test network in which each process has its own network namespace. The namespaces are connected
 * by a kernel bridge, or by a switch that runs inside the drill. The switch can drop, delay,
 * duplicate and reorder frames, and can cut or throttle a link in either direction.
 *
 * <p>The switch uses TAP devices instead of {@code tc netem}, because some kernels lack netem and
 * because a seed can then determine each frame's fate. This package needs Linux and root. It must
 * never modify an interface or a namespace that it did not create.
 */
package io.hotpair.engine.lab.harness.network;
