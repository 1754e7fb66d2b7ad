/**
 * What brings a follower level (P8 a), beside a node's main path: records out of the primary's
 * journal, its snapshot, and its output log. The node has one {@link
 * io.hotpair.engine.internal.catchup.CatchUp}; nothing here decides who is a member, or reads a
 * clock, a file or the network by itself.
 */
package io.hotpair.engine.internal.catchup;
