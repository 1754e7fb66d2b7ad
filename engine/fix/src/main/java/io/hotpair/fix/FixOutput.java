package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Text;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import io.hotpair.engine.service.Outputs;
import java.nio.ByteBuffer;

/**
 * Publishes messages to FIX sessions. Each message is one output to the session's owner. The
 * output's number determines the MsgSeqNum, and its timestamp is the original sending time. The
 * gateway adds the FIX header.
 */
final class FixOutput {
  /** The capacity of a field value. The longest value is one character shorter. */
  static final int VALUE_CAPACITY = 256;

  private static final int MAX_FIELDS = 32;

  private final FIXMessage message = new FIXMessage(MAX_FIELDS, VALUE_CAPACITY);
  private final ByteBuffer bytes = ByteBuffer.allocate(MAX_FIELDS * (VALUE_CAPACITY + 6));
  private Outputs outputs;
  private boolean keepsBytes;

  void outputs(Outputs way) {
    outputs = way;
  }

  /** Sets whether service version 7 applies. */
  void keepBytes(boolean isInForce) {
    keepsBytes = isInForce;
  }

  FIXMessage begin(char type) {
    message.reset();
    message.addField(MsgType).setChar(type);
    return message;
  }

  /** Adds a field that repeats a value of the counterparty. */
  void quote(int tag, FIXValue value) {
    message.addField(tag).setString(keepsBytes ? Fields.text(value) : value.toString());
  }

  /** Adds a Text field, truncated to the maximum length of a value. */
  void text(String exact) {
    String text = keepsBytes ? exact : Fields.garbled(exact);
    message
        .addField(Text)
        .setString(text.length() < VALUE_CAPACITY ? text : text.substring(0, VALUE_CAPACITY - 1));
  }

  /**
   * Publishes the current message.
   *
   * @return its output number, or 0 if some nodes do not support outputs yet
   */
  long send(FixSession to) {
    bytes.clear();
    message.put(bytes);
    outputs.buffer().putBytes(0, bytes.array(), 0, bytes.position());
    long number = outputs.toOwner(to.owner, bytes.position());
    if (number > 0) {
      to.lastOutput = number;
      to.receipts.onPublished(number, !Fields.isSessionLayer(Fields.type(message)), to.isLoggedOn);
    }
    return number;
  }
}
