/** A node's directory: its lock, its identity, and reading it beside a running node. */
package io.hotpair.journal.directory;
