package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.Member;

/**
 * A node's response to a watchdog that is preparing to become active (W2, W6).
 *
 * @param request the identity and location of the node's process
 * @param registerId the register whose views the node accepts, as stored on its disk; the node
 *     rejects views from lower register ids
 * @param silentNs how long the node has received nothing from that register's watchdog
 * @param kept the last view that the node received
 * @param newcomer the joining replica that the node has asked to add to that view, or null
 */
public record Promise(
    RegistrationRequest request,
    long registerId,
    long silentNs,
    StoredView kept,
    Member newcomer) {}
