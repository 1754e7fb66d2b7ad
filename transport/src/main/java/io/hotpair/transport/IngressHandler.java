package io.hotpair.transport;

import io.hotpair.transport.sbe.FollowDecoder;
import org.agrona.DirectBuffer;

/**
 * Hears clients. Each method is called on the polling thread and returns true if the message was
 * taken or is not wanted; false if there is no room: the same message comes again at the next poll,
 * and nothing of that client behind it before.
 */
public interface IngressHandler {
  /**
   * The client sequence of an empty offer with which an idle client checks the cluster. Nodes of
   * every release treat it as a repeat, and respond with {@code SESSION_OPENED}.
   */
  long PROBE = 0;

  /**
   * In place of the sequence that the state must have reached: the question gets a sequence of its
   * own, as operations do. No state ever reaches this one, so a node that does not know better is
   * silent.
   */
  long SEQUENCED = Long.MAX_VALUE;

  /**
   * A client opens a session, or asks again.
   *
   * @param sessionId that the client chose.
   * @param responseStreamId on which it hears answers.
   * @param responseChannel on which it hears answers, as the client gave it: see {@link
   *     NodeTransport#openAnswers}.
   * @return whether it was taken.
   */
  boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel);

  /**
   * A client opens a session, or asks again, and says which cluster it looks for.
   *
   * @param sessionId that the client chose.
   * @param responseStreamId on which it hears answers.
   * @param responseChannel on which it hears answers.
   * @param clusterName that it looks for; empty if any is right. By default nobody asks.
   * @return whether it was taken.
   */
  default boolean onSessionOpen(
      long sessionId, int responseStreamId, String responseChannel, String clusterName) {
    return onSessionOpen(sessionId, responseStreamId, responseChannel);
  }

  /**
   * A client offers an operation, or offers it again.
   *
   * @param sessionId of the session.
   * @param clientSequence 1, 2, 3, ... within the session.
   * @param buffer that holds the operation; valid during the call.
   * @param offset where the operation begins.
   * @param length in bytes, up to {@link Topology#MAX_PAYLOAD_LENGTH}.
   * @return whether it was taken.
   */
  boolean onOffer(long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length);

  /**
   * A client asks something that changes nothing.
   *
   * @param sessionId of the session.
   * @param number of the question within the session.
   * @param atLeast sequence that the state must have reached, or {@link #SEQUENCED}.
   * @param isAgain whether nobody has answered in time.
   * @param buffer that holds it; valid during the call.
   * @param offset where it begins.
   * @param length in bytes.
   * @return whether it was taken. By default nobody answers.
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
   * A client opens, resumes or releases the durable name of its session. It repeats the request
   * until it gets a reply.
   *
   * @param sessionId of the session.
   * @param buffer that holds the request, which the handler must validate; valid during the call.
   * @param offset where it begins.
   * @param length in bytes.
   * @return whether it was taken. By default it is ignored.
   */
  default boolean onSessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    return true;
  }

  /**
   * A client is still there.
   *
   * @param sessionId of the session.
   * @return whether it was taken.
   */
  boolean onKeepAlive(long sessionId);

  /**
   * A client has answers.
   *
   * @param sessionId of the session.
   * @param clientSequence up to which it has all.
   * @param nodeId whose answer was the first, last of all.
   * @return whether it was taken. By default nobody wants to know.
   */
  default boolean onAnswered(long sessionId, long clientSequence, int nodeId) {
    return true;
  }

  /**
   * A client closes its session.
   *
   * @param sessionId of the session.
   * @return whether it was taken.
   */
  boolean onSessionClose(long sessionId);

  /**
   * A client follows what an owner is told that it may not state.
   *
   * @param follow what it says; valid during the call.
   * @param why one sentence for it.
   * @return whether it was taken. By default it is told nothing.
   */
  default boolean onForbidden(FollowDecoder follow, String why) {
    return true;
  }

  /**
   * Somebody follows what the service says unasked.
   *
   * @param follow what it says; valid during the call.
   * @return whether it was taken. By default nobody wants to know.
   */
  default boolean onFollow(FollowDecoder follow) {
    return true;
  }
}
