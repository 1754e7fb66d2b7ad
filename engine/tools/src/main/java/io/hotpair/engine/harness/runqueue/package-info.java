/**
 * How much of a tail the machine made: for how long threads that were ready to run had no core.
 * Must never be used by a node or the watchdog.
 */
package io.hotpair.engine.harness.runqueue;
