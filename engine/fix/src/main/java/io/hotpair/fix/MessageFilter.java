package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.InvalidTagNumber;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.Other;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.ValueIsIncorrect;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NewPassword;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigSendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Password;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetCompID;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reduces a logged-on counterparty's message to the fields that may be journaled. The gateway and
 * the cluster both read only the result, so they cannot interpret a message differently.
 *
 * <p>Passwords and data fields are removed from every message. Data fields carry signatures and
 * tokens, may contain delimiters, and are not used by the service. For a Logon or a UserRequest,
 * only the header is kept, because counterparties put credentials into custom tags in those
 * messages.
 */
final class MessageFilter {
  /**
   * The text that replaces a malformed field and all fields after it. The service cannot parse this
   * text, so it rejects the message but still counts the MsgSeqNum. The SessionRejectReason
   * follows.
   */
  private static final String MALFORMED = "0=";

  /** The SessionRejectReason of a message whose end {@link FixFrames} has cut off. */
  static final int BODY_TOO_LONG = ValueIsIncorrect;

  /** Maximum length of a result. */
  static final int MAX_LENGTH = FixFrames.MAX_BODY_LENGTH + MALFORMED.length() + 2;

  private static final Pattern REASON = Pattern.compile("\001" + MALFORMED + "(\\d\\d?)$");

  private final FieldReader reader = new FieldReader();
  private final UnsafeBuffer result = new UnsafeBuffer(new byte[MAX_LENGTH]);

  /** Filters a message body into {@link #result}, and returns the length. */
  int filter(DirectBuffer body, int offset, int length) {
    return filter(body, offset, length, false);
  }

  /** Reduces the start of a message that is too long to its header, which the service rejects. */
  int filterCut(DirectBuffer body, int offset, int length) {
    return filter(body, offset, length, true);
  }

  private int filter(DirectBuffer body, int offset, int length, boolean isCut) {
    boolean isHeaderOnly = false;
    int end = 0;
    reader.wrap(body, offset, length);
    while (reader.next()) {
      int tag = reader.tag();
      if (tag == MsgType) {
        isHeaderOnly = isCut || isAuthentication(body, reader.valueOffset(), reader.valueLength());
      }
      if (isHeaderOnly
          ? isHeader(tag)
          : tag != Password && tag != NewPassword && !reader.isData()) {
        result.putBytes(end, body, reader.fieldOffset(), reader.fieldLength());
        end += reader.fieldLength();
      }
    }
    if (isCut || reader.defect() != null) {
      int reason = isCut ? BODY_TOO_LONG : reader.rejectReason();
      end += result.putStringWithoutLengthAscii(end, MALFORMED + reason);
    }
    return end;
  }

  /** Returns whether the last message had a field that does not start with a tag. */
  boolean hasInvalidTag() {
    return reader.defect() != null && reader.rejectReason() == InvalidTagNumber;
  }

  /** Returns the SessionRejectReason at the end of a malformed result. Older gateways give none. */
  static int rejectReason(String result) {
    Matcher reason = REASON.matcher(result);
    return reason.find() ? Integer.parseInt(reason.group(1)) : Other;
  }

  /** Returns whether a MsgType is Logon (A) or UserRequest (BE). */
  private static boolean isAuthentication(DirectBuffer type, int offset, int length) {
    return (length == 1 && type.getByte(offset) == 'A')
        || (length == 2 && type.getByte(offset) == 'B' && type.getByte(offset + 1) == 'E');
  }

  private static boolean isHeader(int tag) {
    return switch (tag) {
      case MsgType,
          SenderCompID,
          TargetCompID,
          MsgSeqNum,
          SendingTime,
          PossDupFlag,
          OrigSendingTime ->
          true;
      default -> false;
    };
  }

  /** Returns the filtered message, which is valid until the next call of {@link #filter}. */
  UnsafeBuffer result() {
    return result;
  }
}
