/** Runs a service without replication, and observes what it does. */
package io.hotpair.engine.process.standalone;
