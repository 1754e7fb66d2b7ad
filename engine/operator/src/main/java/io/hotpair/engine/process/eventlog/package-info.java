/** Reads the event logs of other processes. */
package io.hotpair.engine.process.eventlog;
