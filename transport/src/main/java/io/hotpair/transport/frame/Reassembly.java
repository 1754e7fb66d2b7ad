package io.hotpair.transport.frame;

import static io.aeron.logbuffer.FrameDescriptor.BEGIN_FRAG_FLAG;
import static io.aeron.logbuffer.FrameDescriptor.END_FRAG_FLAG;
import static io.aeron.logbuffer.FrameDescriptor.UNFRAGMENTED;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.frame.FrameRejections.Reason;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reassembles fragmented messages. Aeron's assembler is not used because it trusts the sender: it
 * throws on an empty first fragment, and grows without limit if a message never ends.
 *
 * <p>The handler gets the header of the last fragment. This class allocates only when a message is
 * longer than its sender's earlier messages. Use it only on the polling thread, except for {@link
 * #onSenderGone}.
 */
public final class Reassembly implements ControlledFragmentHandler {
  private static final int MAX_MESSAGE_LENGTH =
      DriverSettings.maxMessageLength(DriverSettings.MAX_TERM_LENGTH);

  /** The buffers of all senders together may use an eighth of the heap. */
  private static final long BUDGET_BYTES =
      Math.max(4L * MAX_MESSAGE_LENGTH, Runtime.getRuntime().maxMemory() / 8);

  private static final int IDLE = -1;

  private final FrameRejections rejections;
  private final ControlledFragmentHandler wholeMessages;
  private final long budgetBytes;
  private final Int2ObjectHashMap<Message> messages = new Int2ObjectHashMap<>();
  private final ManyToOneConcurrentLinkedQueue<Integer> gone =
      new ManyToOneConcurrentLinkedQueue<>();
  private long allocatedBytes;

  /** The fragments received so far of one sender's current message. */
  private static final class Message {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[0]);
    private int length;
    private int nextTermOffset = IDLE;
  }

  public Reassembly(FrameRejections rejections, ControlledFragmentHandler wholeMessages) {
    this(rejections, BUDGET_BYTES, wholeMessages);
  }

  Reassembly(FrameRejections rejections, long budgetBytes, ControlledFragmentHandler handler) {
    this.rejections = rejections;
    this.budgetBytes = budgetBytes;
    wholeMessages = handler;
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    // Shared memory and external drivers do not pass through DatagramCheck.
    if (length < 0 || length > buffer.capacity() - offset) {
      rejections.reject(Reason.LENGTH);
      return Action.CONTINUE;
    }
    byte flags = header.flags();
    if ((flags & UNFRAGMENTED) == UNFRAGMENTED) {
      return wholeMessages.onFragment(buffer, offset, length, header);
    }
    Message message = (flags & BEGIN_FRAG_FLAG) != 0 ? begin(header) : resume(header);
    if (message == null) {
      return Action.CONTINUE;
    }
    int total = message.length + length;
    // The buffer is the stream's term, which bounds what an Aeron publication can send.
    int maxLength =
        Math.min(MAX_MESSAGE_LENGTH, DriverSettings.maxMessageLength(buffer.capacity()));
    if (total > maxLength || !reserve(message, total)) {
      reject(message);
      return Action.CONTINUE;
    }
    message.buffer.putBytes(message.length, buffer, offset, length);
    if ((flags & END_FRAG_FLAG) == 0) {
      message.length = total;
      message.nextTermOffset = header.nextTermOffset();
      return Action.CONTINUE;
    }
    Action action = wholeMessages.onFragment(message.buffer, 0, total, header);
    if (action != Action.ABORT) {
      message.nextTermOffset = IDLE;
    }
    return action;
  }

  /**
   * Notes that a sender's image is gone. The next call to {@link #tidy} releases the sender's
   * buffer.
   */
  public void onSenderGone(int aeronSessionId) {
    gone.offer(aeronSessionId);
  }

  /**
   * Releases the buffers of departed senders. Otherwise every restart of a sender would leak a
   * buffer.
   */
  public void tidy() {
    if (!gone.isEmpty()) {
      Integer session = gone.poll();
      while (session != null) {
        Message message = messages.remove(session.intValue());
        if (message != null) {
          release(message);
        }
        session = gone.poll();
      }
    }
  }

  private Message begin(Header header) {
    Message message = messages.get(header.sessionId());
    if (message == null) {
      message = new Message();
      messages.put(header.sessionId(), message);
    } else if (message.nextTermOffset != IDLE) {
      reject(message);
    }
    message.length = 0;
    message.nextTermOffset = header.termOffset();
    return message;
  }

  /**
   * Returns the message that a fragment continues. Returns null if that message was rejected, or
   * began before this receiver joined the stream.
   */
  private Message resume(Header header) {
    Message message = messages.get(header.sessionId());
    if (message == null || message.nextTermOffset == IDLE) {
      return null;
    }
    if (message.nextTermOffset != header.termOffset()) {
      reject(message);
      return null;
    }
    return message;
  }

  private void reject(Message message) {
    message.nextTermOffset = IDLE;
    rejections.reject(Reason.FRAGMENT);
  }

  /** Grows a message's buffer; returns false if that would exceed the budget. */
  private boolean reserve(Message message, int length) {
    if (length <= message.buffer.capacity()) {
      return true;
    }
    int capacity = BitUtil.findNextPositivePowerOfTwo(length);
    int growth = capacity - message.buffer.capacity();
    if (allocatedBytes + growth > budgetBytes) {
      releaseIdle();
    }
    if (allocatedBytes + growth > budgetBytes) {
      return false;
    }
    message.buffer.wrap(Arrays.copyOf(message.buffer.byteArray(), capacity));
    allocatedBytes += growth;
    return true;
  }

  private void releaseIdle() {
    for (Message message : messages.values()) {
      if (message.nextTermOffset == IDLE && message.buffer.capacity() > 0) {
        release(message);
      }
    }
  }

  private void release(Message message) {
    allocatedBytes -= message.buffer.capacity();
    message.buffer.wrap(new byte[0]);
  }
}
