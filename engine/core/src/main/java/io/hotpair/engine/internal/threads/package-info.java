/**
 * Stops threads and closes components safely while application code runs on those threads: a
 * callback may call {@code close()} or {@code System.exit}. Depends on nothing else in Hotpair.
 */
package io.hotpair.engine.internal.threads;
