/** The options and the error handling that all commands share. */
package io.hotpair.engine.command;
