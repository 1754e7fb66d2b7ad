/** The ring buffer that carries every record from its source through the pipeline. */
package io.hotpair.engine.kernel.node.ring;
