/**
 * Hotpair's counters, which are stored in Aeron's counters file so that existing tools can read
 * them. They are for monitoring and for tools such as the backup, and protocol decisions must never
 * depend on them.
 */
package io.hotpair.engine.internal.counters;
