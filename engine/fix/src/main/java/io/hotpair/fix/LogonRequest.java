package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logon;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EncryptMethod;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.HeartBtInt;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NextExpectedMsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Password;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ResetSeqNumFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Username;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The Logon that opens a connection, parsed once. The gateway authenticates the parsed values, and
 * the cluster receives a {@link #text} that is rebuilt from the same values. The counterparty's raw
 * bytes are not forwarded, so the cluster always opens the session that was authenticated.
 */
final class LogonRequest {
  /** An allowlist, because counterparties also put credentials into tags of their own. */
  private static final Set<Integer> FORWARDED_TAGS =
      Set.of(
          MsgType,
          SenderCompID,
          TargetCompID,
          MsgSeqNum,
          SendingTime,
          EncryptMethod,
          HeartBtInt,
          ResetSeqNumFlag,
          NextExpectedMsgSeqNum,
          Username);

  private static final int TAG_LENGTH = (TradingDays.TAG + "=").length();

  private final FIXMessage fields = new FIXMessage(FORWARDED_TAGS.size(), FixOutput.VALUE_CAPACITY);
  private String password = "";

  private LogonRequest() {}

  /**
   * Parses a message body, from MsgType up to the checksum.
   *
   * @throws ProtocolException if it is not a well-formed Logon. The message quotes no value.
   */
  static LogonRequest parse(DirectBuffer body, int offset, int length) throws ProtocolException {
    LogonRequest logon = new LogonRequest();
    FieldReader reader = new FieldReader();
    reader.wrap(body, offset, length);
    while (reader.next()) {
      if (reader.tag() == Password) {
        logon.password = value(body, reader);
      } else if (FORWARDED_TAGS.contains(reader.tag())) {
        if (logon.fields.valueOf(reader.tag()) != null) {
          throw malformed("tag " + reader.tag() + " appears more than once");
        }
        logon.fields.addField(reader.tag()).setString(value(body, reader));
      }
    }
    if (Fields.type(logon.fields) != Logon) {
      throw new ProtocolException("its first message is not a Logon");
    }
    if (reader.defect() != null) {
      throw malformed(reader.defect());
    }
    if (logon.compId().isEmpty() || logon.targetCompId().isEmpty()) {
      throw malformed("SenderCompID or TargetCompID is missing");
    }
    return logon;
  }

  private static String value(DirectBuffer body, FieldReader reader) throws ProtocolException {
    if (reader.valueLength() >= FixOutput.VALUE_CAPACITY) {
      throw malformed(
          "tag " + reader.tag() + " is longer than " + (FixOutput.VALUE_CAPACITY - 1) + " bytes");
    }
    byte[] bytes = new byte[reader.valueLength()];
    body.getBytes(reader.valueOffset(), bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static ProtocolException malformed(String defect) {
    return new ProtocolException("its Logon is malformed: " + defect);
  }

  private String string(int tag) {
    FIXValue value = fields.valueOf(tag);
    return value == null ? "" : Fields.text(value);
  }

  String compId() {
    return string(SenderCompID);
  }

  String targetCompId() {
    return string(TargetCompID);
  }

  /** Returns the Username, or an empty string if there is none. */
  String username() {
    return string(Username);
  }

  /** Returns the Password, or an empty string if there is none. */
  String password() {
    return password;
  }

  /**
   * Returns the MsgSeqNum, or -1 if it is missing or malformed. The cluster then refuses the Logon.
   */
  long sequence() {
    return Fields.integerOrNone(fields, MsgSeqNum);
  }

  /**
   * Returns the HeartBtInt, or -1 if it is missing or malformed. The cluster then refuses the
   * Logon.
   */
  long heartbeatSeconds() {
    return Fields.integerOrNone(fields, HeartBtInt);
  }

  /** Returns the NextExpectedMsgSeqNum, or -1 if it is missing or malformed. */
  long nextExpected() {
    return Fields.integerOrNone(fields, NextExpectedMsgSeqNum);
  }

  /** Returns the SendingTime, or 0 if it is missing or malformed. */
  long sentMs() {
    return Timestamps.epochMsOr(fields, SendingTime, 0);
  }

  boolean isReset() {
    return Fields.isYes(fields, ResetSeqNumFlag);
  }

  /** Returns the Logon without credentials, as the cluster receives and journals it. */
  DirectBuffer text(TradingDays days) {
    ByteBuffer text =
        ByteBuffer.allocate((FORWARDED_TAGS.size() + 1) * (TAG_LENGTH + FixOutput.VALUE_CAPACITY));
    fields.put(text);
    text.put((TradingDays.TAG + "=" + days.text() + '\001').getBytes(StandardCharsets.US_ASCII));
    return new UnsafeBuffer(text.array(), 0, text.position());
  }
}
