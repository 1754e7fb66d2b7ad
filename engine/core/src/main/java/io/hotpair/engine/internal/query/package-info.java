/** Answers read-only queries after they have passed through a node's ring. */
package io.hotpair.engine.internal.query;
