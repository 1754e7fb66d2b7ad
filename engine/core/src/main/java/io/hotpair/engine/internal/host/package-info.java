/**
 * Builds the runtime environment of a Hotpair process from its settings: channels, media driver and
 * threads. Replicas, watchdogs and clients all use this package, and it must not depend on any of
 * them.
 */
package io.hotpair.engine.internal.host;
