/**
 * The roles that a replica can have in its cluster.
 *
 * <pre>{@code
 * boolean isSequencing = replica.role() == ReplicaRole.PRIMARY;
 * }</pre>
 */
package io.hotpair.engine.protocol.replica;
