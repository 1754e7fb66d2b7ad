/** A network that delays, loses and repeats encoded frames. */
package io.hotpair.engine.lab.simulator.network;
