package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.ValueIsIncorrect;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.AllocText;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.BodyLength;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Issuer;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SecurityDesc;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Text;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.UnderlyingIssuer;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.UnderlyingSecurityDesc;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXMessageOverflowException;
import com.paritytrading.philadelphia.FIXValueOverflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Parses a message that {@link MessageFilter} has passed, within a service version's limits. */
final class MessageParser {
  static final int MAX_FIELDS = 1024;
  private static final int EARLIER_MAX_FIELDS = 64;
  private static final int MAX_VALUE_LENGTH = FixOutput.VALUE_CAPACITY - 1;
  private static final byte SOH = 1;

  /** Whether all fields could be parsed and, if not, why. */
  enum Form {
    COMPLETE,
    MALFORMED,
    TOO_MANY_FIELDS,
    LONG_VALUE
  }

  private final FIXMessage message;
  private final boolean allowsLongText;
  private ByteBuffer text = ByteBuffer.allocate(1 << 12);

  private MessageParser(int maxFields, boolean allowsLongText) {
    message = new FIXMessage(maxFields, FixOutput.VALUE_CAPACITY);
    this.allowsLongText = allowsLongText;
  }

  static MessageParser current() {
    return new MessageParser(MAX_FIELDS, true);
  }

  /** Returns the parser of the service versions before 6. Existing journals depend on it. */
  static MessageParser earlier() {
    return new MessageParser(EARLIER_MAX_FIELDS, false);
  }

  /** Parses as many fields as possible into {@link #message}. */
  Form parse(DirectBuffer buffer, int offset, int length) {
    if (length > text.capacity()) {
      text = ByteBuffer.allocate(2 * length);
    }
    text.clear().limit(length);
    buffer.getBytes(offset, text.array(), 0, length);
    while (true) {
      try {
        return message.get(text.rewind()) ? Form.COMPLETE : Form.MALFORMED;
      } catch (FIXMessageOverflowException e) {
        return Form.TOO_MANY_FIELDS;
      } catch (FIXValueOverflowException e) {
        if (!allowsLongText || !isFreeText(failedTag())) {
          return Form.LONG_VALUE;
        }
        shortenValue();
      }
    }
  }

  /** The codec stores a tag before it reads the value. */
  private int failedTag() {
    return message.tagAt(message.getFieldCount());
  }

  /** The service neither reads nor repeats these fields. */
  private static boolean isFreeText(int tag) {
    return switch (tag) {
      case Text, AllocText, SecurityDesc, Issuer, UnderlyingSecurityDesc, UnderlyingIssuer -> true;
      default -> tag >= Fix44Dictionary.FIRST_USER_TAG;
    };
  }

  /** Removes the excess of the value in which the codec has stopped. The journal keeps it. */
  private void shortenValue() {
    int excess = text.position() - 1;
    int end = excess;
    while (end < text.limit() && text.get(end) != SOH) {
      end++;
    }
    System.arraycopy(text.array(), end, text.array(), excess, text.limit() - end);
    text.limit(text.limit() - (end - excess));
  }

  FIXMessage message() {
    return message;
  }

  String text() {
    return new String(text.array(), 0, text.limit(), StandardCharsets.US_ASCII);
  }

  /**
   * Returns a refusal that names the limit which the last message has exceeded, or null.
   *
   * @param isCut whether the message exceeded the cluster's longest operation
   */
  @Nullable Refusal exceededLimit(Form form, boolean isCut) {
    if (isCut) {
      return tooLong(0, "the message is longer than the venue's hotpair.operation.max.length");
    }
    return switch (form) {
      case COMPLETE -> null;
      case TOO_MANY_FIELDS -> tooLong(0, "the message has more than " + MAX_FIELDS + " fields");
      case LONG_VALUE ->
          tooLong(
              failedTag(), "tag " + failedTag() + " is longer than " + MAX_VALUE_LENGTH + " bytes");
      case MALFORMED ->
          MessageFilter.rejectReason(text()) == MessageFilter.BODY_TOO_LONG
              ? tooLong(BodyLength, "BodyLength is above " + FixFrames.MAX_BODY_LENGTH)
              : null;
    };
  }

  private static Refusal tooLong(int tag, String text) {
    return new Refusal(tag, ValueIsIncorrect, text);
  }
}
