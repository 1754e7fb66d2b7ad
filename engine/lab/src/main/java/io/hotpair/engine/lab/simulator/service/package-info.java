/** The replicated service of a run: the built-in one, combined with the user's. */
package io.hotpair.engine.lab.simulator.service;
