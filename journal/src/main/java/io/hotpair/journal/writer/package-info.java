/** The journal of a running node: appends, rolls, truncates and prunes segments. */
package io.hotpair.journal.writer;
