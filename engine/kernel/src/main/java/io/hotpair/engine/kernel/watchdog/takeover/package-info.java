/** Decides which watchdog may be active: ballots, promises and timelines (W1 to W6, R2). */
package io.hotpair.engine.kernel.watchdog.takeover;
