/**
 * Presents the status of a host's processes in a terminal, in a browser and to Prometheus. The data
 * comes from their counters and event logs. This package must never send messages to the processes
 * or block on a disk.
 */
package io.hotpair.engine.operator.console;
