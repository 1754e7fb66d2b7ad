/** File operations that know nothing of journals: fsync, locks and the page cache. */
package io.hotpair.journal.disk;
