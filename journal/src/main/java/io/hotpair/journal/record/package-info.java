/**
 * The formats of records and output packs, and the tables of epochs and skips. No class does I/O.
 */
package io.hotpair.journal.record;
