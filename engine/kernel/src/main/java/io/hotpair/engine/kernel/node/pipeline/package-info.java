/** The stages that every record passes: journal, replicate or acknowledge, commit, apply. */
package io.hotpair.engine.kernel.node.pipeline;
