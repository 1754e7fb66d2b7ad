package io.hotpair.transport;

import io.aeron.ExclusivePublication;
import io.hotpair.transport.sbe.AckEncoder;
import io.hotpair.transport.sbe.HeartbeatEncoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.PrepareEncoder;
import io.hotpair.transport.sbe.PromiseEncoder;
import io.hotpair.transport.sbe.SpeaksEncoder;
import io.hotpair.transport.sbe.ViewEncoder;
import io.hotpair.transport.sbe.WelcomeEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends control messages. Every method returns true if the message is on its way; false means no
 * room or nobody there, and the caller repeats later what still matters. One thread; allocates
 * nothing.
 *
 * <p>Heartbeat, View, Join, Welcome, Prepare, Promise and Speaks are filled by the caller, who then
 * calls {@link #send}:
 *
 * <pre>{@code
 * HeartbeatEncoder heartbeat = control.beginHeartbeat();
 * heartbeat.nodeId(0).role(WireRole.HOT) ... ;
 * heartbeat.peersCount(1).next().peerId(1).silentNs(20_000);
 * control.send();
 * }</pre>
 */
public final class ControlPublisher implements AutoCloseable {
  /** As much as a datagram of the usual length has room for: a Promise names places of nodes. */
  private static final int BUFFER_LENGTH = 1376;

  private final FrameSink sink;
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final HeartbeatEncoder heartbeat = new HeartbeatEncoder();
  private final AckEncoder ack = new AckEncoder();
  private final ViewEncoder view = new ViewEncoder();
  private final SpeaksEncoder speaks = new SpeaksEncoder();
  private final JoinEncoder join = new JoinEncoder();
  private final WelcomeEncoder welcome = new WelcomeEncoder();
  private final PrepareEncoder prepare = new PrepareEncoder();
  private final PromiseEncoder promise = new PromiseEncoder();
  private int begunTemplateId;

  /**
   * Creates it.
   *
   * @param publication of the control stream; closed with this.
   * @param cluster of the sender.
   */
  public ControlPublisher(ExclusivePublication publication, ClusterId cluster) {
    this(new PublicationSink(publication, cluster));
  }

  /**
   * Creates a publisher that writes to any sink.
   *
   * @param sink of the stream; closed with this publisher.
   */
  public ControlPublisher(FrameSink sink) {
    this.sink = sink;
  }

  /**
   * Begins a heartbeat. All fields, then {@code peersCount}, must be set before {@link #send}.
   *
   * @return the encoder, with the header written.
   */
  public HeartbeatEncoder beginHeartbeat() {
    begunTemplateId = HeartbeatEncoder.TEMPLATE_ID;
    return heartbeat.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Begins a view. All fields, then {@code membersCount}, must be set before {@link #send}.
   *
   * @return the encoder, with the header written.
   */
  public ViewEncoder beginView() {
    begunTemplateId = ViewEncoder.TEMPLATE_ID;
    return view.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Begins a Join. All fields, then all texts, must be set before {@link #send}; its body must not
   * be longer than {@link #maxBodyLength}.
   *
   * @return the encoder, with the header written.
   */
  public JoinEncoder beginJoin() {
    begunTemplateId = JoinEncoder.TEMPLATE_ID;
    return join.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Begins a Welcome. All fields, then the reason, must be set before {@link #send}; its body must
   * not be longer than {@link #maxBodyLength}.
   *
   * @return the encoder, with the header written.
   */
  public WelcomeEncoder beginWelcome() {
    begunTemplateId = WelcomeEncoder.TEMPLATE_ID;
    return welcome.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Begins a Prepare. All fields, then the text, must be set before {@link #send}.
   *
   * @return the encoder, with the header written.
   */
  public PrepareEncoder beginPrepare() {
    begunTemplateId = PrepareEncoder.TEMPLATE_ID;
    return prepare.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Begins a Promise. All fields, then the data, must be set before {@link #send}; its body must
   * not be longer than {@link #maxBodyLength}.
   *
   * @return the encoder, with the header written.
   */
  public PromiseEncoder beginPromise() {
    begunTemplateId = PromiseEncoder.TEMPLATE_ID;
    return promise.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Begins a Speaks. All fields must be set before {@link #send}.
   *
   * @return the encoder, with the header written.
   */
  public SpeaksEncoder beginSpeaks() {
    begunTemplateId = SpeaksEncoder.TEMPLATE_ID;
    return speaks.wrapAndApplyHeader(buffer, 0, header);
  }

  /**
   * Sends the message that was begun last. It may be sent again if nothing else was sent or begun
   * in between.
   *
   * @return true if it is on its way.
   */
  public boolean send() {
    return offer(
        switch (begunTemplateId) {
          case HeartbeatEncoder.TEMPLATE_ID -> heartbeat.encodedLength();
          case ViewEncoder.TEMPLATE_ID -> view.encodedLength();
          case JoinEncoder.TEMPLATE_ID -> join.encodedLength();
          case WelcomeEncoder.TEMPLATE_ID -> welcome.encodedLength();
          case PrepareEncoder.TEMPLATE_ID -> prepare.encodedLength();
          case PromiseEncoder.TEMPLATE_ID -> promise.encodedLength();
          case SpeaksEncoder.TEMPLATE_ID -> speaks.encodedLength();
          default -> throw new IllegalStateException("no message was begun");
        });
  }

  /**
   * Sends an Ack, to all.
   *
   * @param nodeId of the sender.
   * @param incarnation of the sender.
   * @param epoch of the view in which it is aligned.
   * @param held sequence of the last record it holds.
   * @param committed highest sequence that it knows to be committed.
   * @return true if it is on its way.
   */
  public boolean ack(int nodeId, long incarnation, long epoch, long held, long committed) {
    ack.wrapAndApplyHeader(buffer, 0, header)
        .nodeId(nodeId)
        .incarnation(incarnation)
        .epoch(epoch)
        .held(held)
        .committed(committed);
    return offer(AckEncoder.BLOCK_LENGTH);
  }

  /**
   * Sends a frame that the caller has written, with its header.
   *
   * @param frame from its beginning on.
   * @param length of the frame.
   * @return true if it is on its way.
   */
  public boolean send(DirectBuffer frame, int length) {
    return sink.offer(frame, 0, length) == SendResult.SENT;
  }

  /**
   * How long a message may be, behind its header: control messages fit one datagram.
   *
   * @return bytes.
   */
  public int maxBodyLength() {
    return Math.min(BUFFER_LENGTH, sink.maxPayloadLength()) - FrameCheck.HEADER_LENGTH;
  }

  @Override
  public void close() {
    sink.close();
  }

  private boolean offer(int bodyLength) {
    return send(buffer, FrameCheck.HEADER_LENGTH + bodyLength);
  }
}
