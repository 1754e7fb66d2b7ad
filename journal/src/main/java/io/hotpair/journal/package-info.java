/**
 * Stores a node's records, and supports appending, reading from a sequence number and truncating.
 * The {@link io.hotpair.journal.Journal} interface hides the implementation in {@code writer},
 * which uses Chronicle Queue. This module must never depend on Aeron or on views.
 */
package io.hotpair.journal;
