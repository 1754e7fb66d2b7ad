package io.hotpair.transport;

import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.PrepareDecoder;
import io.hotpair.transport.sbe.PromiseDecoder;
import io.hotpair.transport.sbe.SpeaksDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.WelcomeDecoder;
import org.agrona.DirectBuffer;

/**
 * Hears the control stream. Each method is called on the polling thread, with a frame whose header
 * and lengths were checked and whose node ids are within 0 to {@link Topology#MAX_NODE_ID}; nothing
 * else about it is known to be true. Methods not implemented ignore the message.
 */
public interface ControlHandler {
  /**
   * A node says how it stands.
   *
   * @param heartbeat positioned on the message; valid during the call. Its group is to be read
   *     once.
   */
  default void onHeartbeat(HeartbeatDecoder heartbeat) {}

  /**
   * A node holds records, behind a prefix that equals the primary's.
   *
   * @param nodeId that holds.
   * @param incarnation of it.
   * @param epoch of the view in which it is aligned.
   * @param held sequence of the last record it holds.
   * @param committed highest sequence that it knows to be committed.
   */
  default void onAck(int nodeId, long incarnation, long epoch, long held, long committed) {}

  /**
   * The watchdog tells one incarnation of one node a view.
   *
   * @param view positioned on the message; valid during the call. Its group is to be read once.
   */
  default void onView(ViewDecoder view) {}

  /**
   * A process asks the watchdog to be let in as a node.
   *
   * @param join positioned on the message; valid during the call. Its texts are to be read once, in
   *     their order.
   */
  default void onJoin(JoinDecoder join) {}

  /**
   * The watchdog tells one process of one node whether it is let in.
   *
   * @param welcome positioned on the message; valid during the call. Its reason is to be read once.
   */
  default void onWelcome(WelcomeDecoder welcome) {}

  /**
   * A watchdog asks all nodes what they keep of the register, or that they follow it alone.
   *
   * @param prepare positioned on the message; valid during the call. Its text is to be read once.
   */
  default void onPrepare(PrepareDecoder prepare) {}

  /**
   * A node answers that.
   *
   * @param promise positioned on the message; valid during the call. Its data is to be read once.
   */
  default void onPromise(PromiseDecoder promise) {}

  /**
   * A node says which versions of the wire it speaks, or a watchdog that has asked it.
   *
   * @param speaks positioned on the message; valid during the call. Its speaker is 0 to 63.
   */
  default void onSpeaks(SpeaksDecoder speaks) {}

  /**
   * A node asks another one, or the watchdog, for something, or answers: AdmitRequest,
   * AlignRequest, AlignReply, CatchUpRequest or SnapshotRequest. All are rare, have a fixed length,
   * and begin with the ids of two nodes.
   *
   * @param templateId which of them it is.
   * @param buffer that holds it; valid during the call.
   * @param offset where its fields begin, behind the header.
   */
  default void onPeerMessage(int templateId, DirectBuffer buffer, int offset) {}
}
