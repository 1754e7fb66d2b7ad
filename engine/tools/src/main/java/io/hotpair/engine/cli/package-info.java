/**
 * The subcommands of {@code hotpair}, with one class for each. They launch components from
 * settings, and report each failure as one line. This package must not contain logic that an
 * embedding application would need.
 */
package io.hotpair.engine.cli;
