/** The start and the end of a server process. */
package io.hotpair.engine.process.server;
