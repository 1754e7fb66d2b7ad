/**
 * Support code that server processes share: service loading, process lifetime, the event log, and
 * free ports for temporary clusters. This package must not depend on command-line options.
 */
package io.hotpair.engine.process;
