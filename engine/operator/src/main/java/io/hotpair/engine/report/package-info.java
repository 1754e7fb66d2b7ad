/** Output formats for commands: JSON, and HTML pages with plots that work offline. */
package io.hotpair.engine.report;
