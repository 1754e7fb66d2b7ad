/** Hosts and disks that can lose what was not fsynced. */
package io.hotpair.engine.lab.simulator.storage;
