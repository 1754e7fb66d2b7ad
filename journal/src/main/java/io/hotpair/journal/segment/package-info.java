/** Segments, each of which is one Chronicle queue, and their recovery after a crash. */
package io.hotpair.journal.segment;
