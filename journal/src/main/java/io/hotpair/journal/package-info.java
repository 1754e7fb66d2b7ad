/**
 * Stores a node's records, and supports appending, reading from a sequence number and truncating.
 * The {@link io.hotpair.journal.Journal} interface hides the implementation, which uses Chronicle
 * Queue. This package must never depend on Aeron or on views.
 */
package io.hotpair.journal;
