/**
 * Runs the benchmarks on other hosts.
 *
 * <p>The {@link io.hotpair.benchmarks.remote.Launcher} on the user's machine opens an ssh session
 * to each host, which starts a {@link io.hotpair.benchmarks.remote.HostAgent}. The agent on the
 * client's host runs the rigs, and controls the other agents through the launcher. The hosts
 * therefore need no ssh access to each other, and no agent listens on a port.
 */
package io.hotpair.benchmarks.remote;
