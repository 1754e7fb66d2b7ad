package io.hotpair.transport.streams;

import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.RecordHandler;

/**
 * The handlers for the streams that a node receives.
 *
 * @param control receives control messages.
 * @param records receives live records.
 * @param catchUp receives records from the primary's journal.
 * @param ingress receives client messages.
 */
public record NodeHandlers(
    ControlHandler control,
    RecordHandler records,
    CatchUpHandler catchUp,
    IngressHandler ingress) {}
