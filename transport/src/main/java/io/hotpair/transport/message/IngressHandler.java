package io.hotpair.transport.message;

import io.hotpair.transport.sbe.ConfirmDecoder;
import io.hotpair.transport.sbe.FollowDecoder;
import org.agrona.DirectBuffer;

/**
 * Receives client messages. Each method is called on the polling thread, and returns true if it
 * consumed or ignored the message. A method returns false to apply back pressure. The same message
 * is then delivered again at the next poll, before any later message from that client.
 */
public interface IngressHandler {
  /**
   * The client sequence of an offer with which a client checks the cluster. Nodes of every release
   * treat it as a repeat, and respond with {@code SESSION_OPENED}. The payload is empty, or the
   * client sequence of the client's last answer.
   */
  long PROBE = 0;

  /**
   * A special value of a query's {@code atLeast} field. It requests that the query be sequenced
   * like an operation. No state ever reaches this sequence number, so a node that does not support
   * the value never responds.
   */
  long SEQUENCED = Long.MAX_VALUE;

  /**
   * Handles a request to open a session. The client may repeat the request.
   *
   * @param sessionId the id that the client chose.
   * @param responseChannel the client's channel for answers, to pass to {@link
   *     io.hotpair.transport.streams.NodeTransport#openAnswers}.
   * @return false to receive the message again.
   */
  boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel);

  /**
   * Handles a request to open a session with a named cluster. The client may repeat the request.
   * The default implementation ignores the cluster name.
   *
   * @param sessionId the id that the client chose.
   * @param clusterName the cluster that the client wants, or an empty string for any cluster.
   * @return false to receive the message again.
   */
  default boolean onSessionOpen(
      long sessionId, int responseStreamId, String responseChannel, String clusterName) {
    return onSessionOpen(sessionId, responseStreamId, responseChannel);
  }

  /**
   * Handles a check by a client that gets no responses, and may have missed the end of its session.
   * The check carries the client's address, which the nodes forget with the session. It never opens
   * a session. The default implementation ignores it.
   *
   * @return false to receive the message again.
   */
  default boolean onSessionCheck(long sessionId, int responseStreamId, String responseChannel) {
    return true;
  }

  /**
   * Handles an operation, which may be a retry.
   *
   * @param clientSequence the operation's number within the session, starting at 1.
   * @param buffer the buffer that contains the operation. It is valid only during the call.
   * @param length the length in bytes, up to {@link
   *     io.hotpair.transport.channel.Topology#MAX_PAYLOAD_LENGTH}.
   * @return false to receive the message again.
   */
  boolean onOffer(long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length);

  /**
   * Handles a batch of consecutive operations. The default implementation passes each one to {@link
   * #onOffer}.
   *
   * @param first the client sequence of the first operation, which is positive.
   * @param buffer the buffer that contains {@code count} operations in {@code length} bytes. Each
   *     follows its length, a little-endian uint16. It is valid only during the call.
   * @return the number of operations that were consumed. The others are delivered again.
   */
  default int onOffers(
      long sessionId, long first, int count, DirectBuffer buffer, int offset, int length) {
    int at = offset;
    for (int i = 0; i < count; i++) {
      int operationLength = BatchFrame.uint16(buffer, at);
      at += BatchFrame.OFFER_HEADER_LENGTH;
      if (!onOffer(sessionId, first + i, buffer, at, operationLength)) {
        return i;
      }
      at += operationLength;
    }
    return count;
  }

  /**
   * Handles a read-only query. The default implementation ignores the query.
   *
   * @param number the query's number within the session.
   * @param atLeast the sequence number that the state must have reached, or {@link #SEQUENCED}.
   * @param isAgain true if the client is retrying after a timeout.
   * @param buffer the buffer that contains the query. It is valid only during the call.
   * @return false to receive the message again.
   */
  default boolean onQuery(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      DirectBuffer buffer,
      int offset,
      int length) {
    return true;
  }

  /**
   * Handles a query that asks for a position. The default implementation ignores the query.
   *
   * @param isForbidden whether the client's key may not claim the query's owner.
   * @param bytes the query, which fills the buffer. It is valid only during the call.
   * @return false to receive the message again.
   */
  default boolean onPositionQuery(PositionQuery query, boolean isForbidden, DirectBuffer bytes) {
    return true;
  }

  /**
   * Handles a request to open, resume or release the durable name of a session. The client repeats
   * the request until it gets a response. The default implementation ignores the request.
   *
   * @param buffer the buffer that contains the request, which the handler must validate. It is
   *     valid only during the call.
   * @return false to receive the message again.
   */
  default boolean onSessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    return true;
  }

  /**
   * Handles a client's keep-alive message.
   *
   * @return false to receive the message again.
   */
  boolean onKeepAlive(long sessionId);

  /**
   * Handles a client's acknowledgement of answers. The default implementation ignores the message.
   *
   * @param clientSequence the client has received all answers up to this number.
   * @param nodeId the node that was first to deliver the most recent answer.
   * @return false to receive the message again.
   */
  default boolean onAnswered(long sessionId, long clientSequence, int nodeId) {
    return true;
  }

  /**
   * Like {@link #onAnswered}, for all sessions at this session's response address.
   *
   * @param sequence they have received the answers up to this record.
   */
  default boolean onStreamAnswered(long sessionId, long sequence, int nodeId) {
    return true;
  }

  /**
   * Handles a request to close a session.
   *
   * @return false to receive the message again.
   */
  boolean onSessionClose(long sessionId);

  /**
   * Handles a subscription to the outputs of an owner that the client is not authorized for. The
   * default implementation sends no response.
   *
   * @param follow a decoder that is valid only during the call.
   * @param why the error message for the client.
   * @return false to receive the message again.
   */
  default boolean onForbidden(FollowDecoder follow, String why) {
    return true;
  }

  /**
   * Handles a link's confirmation of outputs. The default implementation ignores it.
   *
   * @param confirm a decoder that is valid only during the call.
   * @return false to receive the message again.
   */
  default boolean onConfirm(ConfirmDecoder confirm) {
    return true;
  }

  /**
   * Handles a subscriber's request for outputs. The default implementation ignores the request.
   *
   * @param follow a decoder that is valid only during the call.
   * @return false to receive the message again.
   */
  default boolean onFollow(FollowDecoder follow) {
    return true;
  }
}
