/**
 * Everything that decides: the state machines of node, watchdog and client, and the replicated
 * state. The kernel has no threads, sockets, files, clocks or settings. It is not public API.
 */
package io.hotpair.engine.kernel;
