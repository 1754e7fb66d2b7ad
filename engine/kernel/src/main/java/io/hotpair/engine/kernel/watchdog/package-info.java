/**
 * The watchdog's rules: which watchdog is active, which processes may register, and which view
 * comes next. Start at {@code WatchdogProtocol} and {@code WatchdogState}. Failure detection is in
 * the package {@code suspicion}. This code uses no threads, sockets, files, clocks or randomness,
 * so the simulator can run it.
 */
package io.hotpair.engine.kernel.watchdog;
