package io.hotpair.transport;

import io.aeron.ExclusivePublication;
import io.hotpair.transport.sbe.AnsweredEncoder;
import io.hotpair.transport.sbe.FollowEncoder;
import io.hotpair.transport.sbe.KeepAliveEncoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.OfferEncoder;
import io.hotpair.transport.sbe.QueryEncoder;
import io.hotpair.transport.sbe.SessionCloseEncoder;
import io.hotpair.transport.sbe.SessionNameEncoder;
import io.hotpair.transport.sbe.SessionOpenEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends a client's messages to all nodes. One thread; offers allocate nothing. */
public final class IngressPublisher implements AutoCloseable {
  private static final int OFFER_PREFIX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + OfferEncoder.BLOCK_LENGTH
          + OfferEncoder.operationHeaderLength();

  private static final int QUERY_PREFIX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + QueryEncoder.BLOCK_LENGTH
          + QueryEncoder.queryHeaderLength();

  private final FrameSink sink;
  private final UnsafeBuffer prefix = new UnsafeBuffer(new byte[OFFER_PREFIX_LENGTH]);
  private final UnsafeBuffer queryPrefix = new UnsafeBuffer(new byte[QUERY_PREFIX_LENGTH]);
  private final QueryEncoder queryEncoder = new QueryEncoder();
  private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final OfferEncoder offer = new OfferEncoder();
  private final KeepAliveEncoder keepAlive = new KeepAliveEncoder();
  private final AnsweredEncoder answered = new AnsweredEncoder();
  private final SessionOpenEncoder sessionOpen = new SessionOpenEncoder();
  private final FollowEncoder follow = new FollowEncoder();
  private final SessionNameEncoder sessionName = new SessionNameEncoder();
  private final SessionCloseEncoder sessionClose = new SessionCloseEncoder();

  /**
   * Creates it.
   *
   * @param publication of the ingress stream; closed with this.
   * @param cluster of the sender.
   */
  public IngressPublisher(ExclusivePublication publication, ClusterId cluster) {
    this(new PublicationSink(publication, cluster));
  }

  /**
   * Creates a publisher that writes to any sink.
   *
   * @param sink of the stream; closed with this publisher.
   */
  public IngressPublisher(FrameSink sink) {
    this.sink = sink;
  }

  /**
   * Asks all nodes to open a session.
   *
   * @param sessionId that the client chose.
   * @param responseStreamId on which it hears answers.
   * @param responseChannel on which it hears answers.
   * @return whether it was sent.
   */
  public SendResult sessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    return sessionOpen(sessionId, responseStreamId, responseChannel, "");
  }

  /**
   * Asks the nodes of a cluster to open a session.
   *
   * @param sessionId that the client chose.
   * @param responseStreamId on which it hears answers.
   * @param responseChannel on which it hears answers.
   * @param clusterName that it looks for; empty for any.
   * @return whether it was sent.
   */
  public SendResult sessionOpen(
      long sessionId, int responseStreamId, String responseChannel, String clusterName) {
    sessionOpen
        .wrapAndApplyHeader(scratch, 0, header)
        .sessionId(sessionId)
        .responseStreamId(responseStreamId)
        .responseChannel(responseChannel)
        .clusterName(clusterName);
    return send(sessionOpen.encodedLength());
  }

  /**
   * Sends a request about the durable name of a session to all nodes.
   *
   * @param sessionId of an open session.
   * @param request a buffer that the encoded request fills exactly.
   * @return whether it was sent.
   */
  public SendResult sessionName(long sessionId, DirectBuffer request) {
    sessionName
        .wrapAndApplyHeader(scratch, 0, header)
        .sessionId(sessionId)
        .putRequest(request, 0, request.capacity());
    return send(sessionName.encodedLength());
  }

  /**
   * Offers an operation to all nodes.
   *
   * @param sessionId of the session.
   * @param clientSequence 1, 2, 3, ... within the session.
   * @param operation buffer that holds it.
   * @param offset where it begins.
   * @param length in bytes, up to {@link Topology#MAX_PAYLOAD_LENGTH}.
   * @return whether it was sent.
   * @throws IllegalArgumentException if the operation is too long.
   */
  public SendResult offer(
      long sessionId, long clientSequence, DirectBuffer operation, int offset, int length) {
    FrameCheck.requirePayload(length);
    offer.wrapAndApplyHeader(prefix, 0, header).sessionId(sessionId).clientSequence(clientSequence);
    FrameCheck.putDataLength(prefix, OFFER_PREFIX_LENGTH, length);
    return sink.offer(prefix, OFFER_PREFIX_LENGTH, operation, offset, length);
  }

  /**
   * Asks all nodes something that changes nothing.
   *
   * @param sessionId of the session.
   * @param number 1, 2, 3, ... within the session.
   * @param atLeast sequence that the state must have reached, or {@link IngressHandler#SEQUENCED}.
   * @param isAgain whether nobody has answered in time.
   * @param query buffer that holds it, from index 0 on.
   * @param length in bytes, up to {@link Topology#MAX_PAYLOAD_LENGTH}.
   * @return whether it was sent.
   * @throws IllegalArgumentException if it is too long.
   */
  public SendResult query(
      long sessionId, long number, long atLeast, boolean isAgain, DirectBuffer query, int length) {
    FrameCheck.requirePayload(length);
    queryEncoder
        .wrapAndApplyHeader(queryPrefix, 0, header)
        .sessionId(sessionId)
        .number(number)
        .atLeast(atLeast)
        .again((short) (isAgain ? 1 : 0));
    FrameCheck.putDataLength(queryPrefix, QUERY_PREFIX_LENGTH, length);
    return sink.offer(queryPrefix, QUERY_PREFIX_LENGTH, query, 0, length);
  }

  /**
   * Where the stream is.
   *
   * @return bytes that were sent, with their headers.
   */
  public long position() {
    return sink.position();
  }

  /**
   * How far the stream may be ahead of a node that is to miss nothing. The fastest node sets the
   * pace. What another one has lost meanwhile is sent again while it is in the last half of a term;
   * later, that node is deaf for a second. A message, which fills an eighth of a term at most, goes
   * on top.
   *
   * @return bytes.
   */
  public long reach() {
    return sink.termLength() * 3L / 8;
  }

  /** Longest operation that can be sent, in bytes. */
  int maxLength() {
    return DriverSettings.maxMessageLength(sink.termLength()) - OFFER_PREFIX_LENGTH;
  }

  /**
   * Tells all nodes that the client is still there.
   *
   * @param sessionId of the session.
   * @return whether it was sent.
   */
  public SendResult keepAlive(long sessionId) {
    keepAlive.wrapAndApplyHeader(scratch, 0, header).sessionId(sessionId);
    return send(keepAlive.encodedLength());
  }

  /**
   * Tells all nodes that the client has answers.
   *
   * @param sessionId of the session.
   * @param clientSequence up to which it has all.
   * @param nodeId whose answer was the first, last of all.
   * @return whether it was sent.
   */
  public SendResult answered(long sessionId, long clientSequence, int nodeId) {
    answered
        .wrapAndApplyHeader(scratch, 0, header)
        .sessionId(sessionId)
        .clientSequence(clientSequence)
        .nodeId(nodeId);
    return send(answered.encodedLength());
  }

  /**
   * Tells all nodes that the session is over.
   *
   * @param sessionId of the session.
   * @return whether it was sent.
   */
  public SendResult sessionClose(long sessionId) {
    sessionClose.wrapAndApplyHeader(scratch, 0, header).sessionId(sessionId);
    return send(sessionClose.encodedLength());
  }

  /**
   * Begins to say where a follower is.
   *
   * @return to be filled, then {@link #follow}.
   */
  public FollowEncoder beginFollow() {
    return follow.wrapAndApplyHeader(scratch, 0, header);
  }

  /**
   * Says to all nodes what was filled into {@link #beginFollow}.
   *
   * @return whether it was sent.
   */
  public SendResult follow() {
    return send(follow.encodedLength());
  }

  @Override
  public void close() {
    sink.close();
  }

  private SendResult send(int bodyLength) {
    return sink.offer(scratch, 0, FrameCheck.HEADER_LENGTH + bodyLength);
  }
}
