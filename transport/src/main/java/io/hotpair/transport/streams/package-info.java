/** The entry points: all streams of a node, a watchdog or a client. */
package io.hotpair.transport.streams;
