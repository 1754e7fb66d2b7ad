/** How each bug is injected, and which runs provoke it. */
package io.hotpair.engine.lab.simulator.bugs;
