/** A node's side of client sessions: operations and queries in, answers out. */
package io.hotpair.engine.kernel.node.sessions;
