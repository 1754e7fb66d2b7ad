/**
 * The replication protocol (rules P1 to P10) as pure logic. Its inputs are messages and the time,
 * and its outputs are messages and decisions. This package must not use threads, sockets, files or
 * clocks, and a test checks its imports.
 */
package io.hotpair.engine.internal.protocol;
