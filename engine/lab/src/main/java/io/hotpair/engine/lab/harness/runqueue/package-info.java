/**
 * Measures how long runnable threads wait for a core, which shows how much tail latency the machine
 * causes. Nodes and watchdogs must not depend on this package.
 */
package io.hotpair.engine.lab.harness.runqueue;
