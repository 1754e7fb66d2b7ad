package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.SequenceReset;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.GapFillFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NewSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigSendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossResend;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetCompID;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXTimestamp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Adds the header and checksum to messages, and buffers them until the connection accepts them. */
final class FixSender {
  /** The buffer length in bytes above which the caller should stop adding messages. */
  private static final int HIGH_WATERMARK = 1 << 18;

  /** The offset of the MsgType value in a message text. */
  private static final int TYPE = "35=".length();

  private static final int FIELDS = "35=0\001".length();

  private final String compId;
  private final String counterparty;
  private final FIXMessage header = new FIXMessage(16, FixOutput.VALUE_CAPACITY);
  private final ByteBuffer fields = ByteBuffer.allocate(16 * FixOutput.VALUE_CAPACITY);
  private final FIXTimestamp time = new FIXTimestamp();
  private final ExpandableArrayBuffer out = new ExpandableArrayBuffer(2 * HIGH_WATERMARK);
  private int written;
  private int end;

  FixSender(String compId, String counterparty) {
    this.compId = compId;
    this.counterparty = counterparty;
  }

  /**
   * Queues a message.
   *
   * @param isPossResend whether the message may have been sent with another MsgSeqNum
   * @param text the MsgType field, followed by the body fields
   */
  void send(long number, boolean isPossResend, DirectBuffer text, int offset, int length) {
    begin((char) text.getByte(offset + TYPE), number, false);
    frameBody(isPossResend, text, offset, length);
  }

  /**
   * Queues a resent message, with PossDupFlag set.
   *
   * @param originalTimeMs the message's original timestamp in cluster time, which may be ahead of
   *     this host's clock
   */
  void resend(
      long number,
      boolean isPossResend,
      long originalTimeMs,
      DirectBuffer text,
      int offset,
      int length) {
    begin((char) text.getByte(offset + TYPE), number, true);
    time.setEpochMilli(Math.min(originalTimeMs, time.getEpochMilli()));
    header.addField(OrigSendingTime).setTimestampMillis(time);
    frameBody(isPossResend, text, offset, length);
  }

  private void frameBody(boolean isPossResend, DirectBuffer text, int offset, int length) {
    if (isPossResend) {
      header.addField(PossResend).setBoolean(true);
    }
    frame(text, offset + FIELDS, length - FIELDS);
  }

  /** Queues a gap fill, which tells the counterparty to skip to the MsgSeqNum {@code next}. */
  void fillGap(long from, long next) {
    begin(SequenceReset, from, true);
    header.addField(OrigSendingTime).setTimestampMillis(time);
    header.addField(GapFillFlag).setBoolean(true);
    header.addField(NewSeqNo).setInt(next);
    frame(out, 0, 0);
  }

  private void begin(char type, long number, boolean isResend) {
    header.reset();
    header.addField(MsgType).setChar(type);
    header.addField(SenderCompID).setString(compId);
    header.addField(TargetCompID).setString(counterparty);
    header.addField(MsgSeqNum).setInt(number);
    if (isResend) {
      header.addField(PossDupFlag).setBoolean(true);
    }
    time.setEpochMilli(System.currentTimeMillis());
    header.addField(SendingTime).setTimestampMillis(time);
  }

  private void frame(DirectBuffer text, int offset, int length) {
    fields.clear();
    header.put(fields);
    int start = end;
    end += out.putStringWithoutLengthAscii(end, "8=FIX.4.4\0019=");
    end += out.putIntAscii(end, fields.position() + length);
    out.putByte(end++, (byte) 1);
    out.putBytes(end, fields.array(), 0, fields.position());
    end += fields.position();
    out.putBytes(end, text, offset, length);
    end += length;
    int sum = 0;
    for (int i = start; i < end; i++) {
      sum += out.getByte(i);
    }
    sum &= 0xff;
    end += out.putStringWithoutLengthAscii(end, "10=");
    out.putByte(end++, (byte) ('0' + sum / 100));
    out.putByte(end++, (byte) ('0' + sum / 10 % 10));
    out.putByte(end++, (byte) ('0' + sum % 10));
    out.putByte(end++, (byte) 1);
  }

  /** Writes as many bytes as the connection accepts now, and returns their count. */
  int flush(WritableByteChannel channel) throws IOException {
    if (isEmpty()) {
      return 0;
    }
    int count = channel.write(ByteBuffer.wrap(out.byteArray(), written, end - written));
    written += count;
    if (written == end) {
      written = 0;
      end = 0;
    }
    return count;
  }

  boolean isEmpty() {
    return written == end;
  }

  boolean isFull() {
    return end > HIGH_WATERMARK;
  }

  String counterparty() {
    return counterparty;
  }
}
