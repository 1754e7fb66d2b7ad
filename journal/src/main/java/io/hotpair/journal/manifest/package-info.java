/** The manifests of a backup, and the files that they list. */
package io.hotpair.journal.manifest;
