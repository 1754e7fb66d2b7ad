/** What the watchdog needs from outside: its register, the network, and a receiver of events. */
package io.hotpair.engine.kernel.watchdog.ports;
