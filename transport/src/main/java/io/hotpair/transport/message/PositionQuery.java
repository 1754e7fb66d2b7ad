package io.hotpair.transport.message;

/**
 * The fields of a query that also asks for the answering state's position in a stream.
 *
 * @param number the query's number within the session.
 * @param atLeast the sequence number that the state must have reached.
 * @param isAgain whether the client is retrying after a timeout.
 * @param stream the name of a public stream, or empty for the owner's outputs.
 */
public record PositionQuery(
    long sessionId, long number, long atLeast, boolean isAgain, long owner, String stream) {}
