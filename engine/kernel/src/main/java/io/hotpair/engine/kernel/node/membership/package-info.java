/**
 * A node's view and role, and what follows from them: when a record is committed, and who may join.
 */
package io.hotpair.engine.kernel.node.membership;
