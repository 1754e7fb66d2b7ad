/**
 * Questions, which change nothing: they pass a node's ring, and are answered here, beside its main
 * path.
 */
package io.hotpair.engine.internal.query;
