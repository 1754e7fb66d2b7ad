/** What a run may contain, and what its seed chooses. */
package io.hotpair.engine.lab.simulator.plan;
