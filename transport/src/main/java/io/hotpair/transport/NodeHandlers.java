package io.hotpair.transport;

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
