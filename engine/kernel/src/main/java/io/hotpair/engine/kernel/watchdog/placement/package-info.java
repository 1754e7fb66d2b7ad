/**
 * Decides where the primaries of a system's components run in normal operation, and which successor
 * is preferred after a failure. This package only proposes switchovers, which the protocol makes
 * safe (P11), so it cannot cause data loss. It must not use threads, sockets, files, clocks or
 * randomness.
 */
package io.hotpair.engine.kernel.watchdog.placement;
