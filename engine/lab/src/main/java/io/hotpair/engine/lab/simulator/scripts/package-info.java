/** Scripts that steer a run, and the checks that only these scripts need. */
package io.hotpair.engine.lab.simulator.scripts;
