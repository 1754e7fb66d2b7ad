/**
 * The values that nodes and watchdogs exchange and store: identities, ballots, timelines and
 * versions.
 */
package io.hotpair.engine.kernel.model;
