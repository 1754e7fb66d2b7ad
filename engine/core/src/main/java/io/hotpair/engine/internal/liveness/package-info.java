/**
 * Liveness connections, through which the watchdog learns within a millisecond that a node's
 * process has exited.
 *
 * <p>A killed process and a descheduled process are equally silent. A TCP connection distinguishes
 * them, because Linux closes the connections of a dead process. An ordinary connection closes 7 to
 * 400 ms late, because Linux frees a process's memory before it closes its files. The liveness
 * connection therefore belongs to a thread with a private file descriptor table. That thread is
 * among the first to end, and Linux closes its table immediately:
 *
 * <pre>
 *  node: LivenessClient ─starts▶ LivenessConnection (private fd table) ═TCP═▶ LivenessServer
 *  killed: thread ends, table closes ───FIN───▶ LivenessHandler ▶ WatchdogProtocol
 * </pre>
 *
 * <p>The connection is only a hint to the failure detector (P10). Without it (on another operating
 * system, in a partition, or after a power failure), the timeout alone detects failures. If the
 * hint is wrong, a live node is dropped, which loses no data (P7). From then on, a closed
 * connection from that node counts only if the node is also silent. This package must never choose
 * the primary.
 */
package io.hotpair.engine.internal.liveness;
