/** Reads a node's journal or a backup from end to end, for tools. */
package io.hotpair.journal.scan;
