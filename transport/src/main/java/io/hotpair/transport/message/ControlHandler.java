package io.hotpair.transport.message;

import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.PrepareDecoder;
import io.hotpair.transport.sbe.PromiseDecoder;
import io.hotpair.transport.sbe.SiteReportDecoder;
import io.hotpair.transport.sbe.SpeaksDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.WelcomeDecoder;
import org.agrona.DirectBuffer;

/**
 * Receives the messages of the control stream. Each method is called on the polling thread, and
 * ignores the message by default.
 *
 * <p>The frame's header and lengths have been validated, and its node ids are between 0 and {@link
 * io.hotpair.transport.channel.Topology#MAX_NODE_ID}. The handler must not trust any other field.
 */
public interface ControlHandler {
  /**
   * Handles a node's heartbeat.
   *
   * @param heartbeat a decoder that is valid only during the call. Its repeating group can be read
   *     once.
   */
  default void onHeartbeat(HeartbeatDecoder heartbeat) {}

  /**
   * Handles a node's acknowledgement that it has appended records, and that its journal matches the
   * primary's up to that position.
   *
   * @param epoch the epoch in which the node aligned its journal with the primary's.
   * @param held the node's append position.
   * @param committed the highest sequence number that the node knows to be committed.
   */
  default void onAck(int nodeId, long incarnation, long epoch, long held, long committed) {}

  /**
   * Handles a view that the watchdog has addressed to one incarnation of one node.
   *
   * @param view a decoder that is valid only during the call. Its repeating group can be read once.
   */
  default void onView(ViewDecoder view) {}

  /**
   * Handles a process's request to register with the watchdog as a node.
   *
   * @param join a decoder that is valid only during the call. Its text fields can be read once, in
   *     order.
   */
  default void onJoin(JoinDecoder join) {}

  /**
   * Handles the watchdog's response to one process's registration request.
   *
   * @param welcome a decoder that is valid only during the call. Its reason can be read once.
   */
  default void onWelcome(WelcomeDecoder welcome) {}

  /**
   * Handles a watchdog's request to all nodes. The watchdog asks either for their copy of the
   * register, or for a promise to follow only that watchdog.
   *
   * @param prepare a decoder that is valid only during the call. Its text can be read once.
   */
  default void onPrepare(PrepareDecoder prepare) {}

  /**
   * Handles a node's response to a Prepare message.
   *
   * @param promise a decoder that is valid only during the call. Its data can be read once.
   */
  default void onPromise(PromiseDecoder promise) {}

  /**
   * Handles a message that lists the wire versions that a node or watchdog supports.
   *
   * @param speaks a decoder that is valid only during the call. Its speaker id is between 0 and 63.
   */
  default void onSpeaks(SpeaksDecoder speaks) {}

  /**
   * Handles an infrequent request or response from a node, such as AdmitRequest, AlignRequest,
   * AlignReply, CatchUpRequest or SnapshotRequest. Each of these messages has a fixed length and
   * begins with two node ids.
   *
   * @param templateId the SBE template id of the message.
   * @param buffer the buffer that contains the message. It is valid only during the call.
   * @param offset the offset of the first field, after the header.
   */
  default void onPeerMessage(int templateId, DirectBuffer buffer, int offset) {}

  /** Handles what a node reports in a cluster with sites. */
  default void onSiteReport(SiteReportDecoder report) {}
}
