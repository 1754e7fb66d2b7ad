package io.hotpair.engine.operator.doctor;

import io.aeron.protocol.HeaderFlyweight;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A datagram between two doctors.
 *
 * @param from the random id of the sender's run
 * @param to the id of the receiver's run, or 0 while the sender does not know it
 * @param flow the index of a probe's flow at the doctor that sent the probe
 * @param number the number of a probe within its flow
 * @param clockUs the wall clock when a probe arrived
 */
public record DoctorMessage(
    Kind kind, long from, long to, int flow, int number, long clockUs, Map<String, String> facts) {
  private static final int MAGIC = 0x48504431; // "HPD1"
  private static final int FRAME_TYPE_OFFSET = 6;

  /** An ACK uses the doctors' port. An ECHO takes the path of a unicast status message. */
  public enum Kind {
    HELLO,
    PROBE,
    ACK,
    ECHO,
    DONE
  }

  DoctorMessage reply(Kind reply, long nowUs) {
    return new DoctorMessage(reply, to, from, flow, number, nowUs, Map.of());
  }

  /**
   * Encodes the message, padded to a length. A client or another cluster may be listening on a
   * group, so the message has the Aeron frame type that their sockets skip without a warning.
   */
  public ByteBuffer encode(int minLength, boolean isForStatusGroup) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      out.writeInt(0xFF000000); // an invalid Aeron version, and room for the frame type
      out.writeByte(kind.ordinal());
      out.writeLong(from);
      out.writeLong(to);
      out.writeShort(flow);
      out.writeShort(number);
      out.writeLong(clockUs);
      out.writeByte(facts.size());
      for (Map.Entry<String, String> fact : facts.entrySet()) {
        out.writeUTF(fact.getKey());
        out.writeUTF(fact.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int type = isForStatusGroup ? HeaderFlyweight.HDR_TYPE_DATA : HeaderFlyweight.HDR_TYPE_SM;
    byte[] padded = Arrays.copyOf(bytes.toByteArray(), Math.max(minLength, bytes.size()));
    return ByteBuffer.wrap(padded).put(FRAME_TYPE_OFFSET, (byte) type);
  }

  /** Decodes a datagram, or returns nothing if no doctor could have sent it. */
  public static Optional<DoctorMessage> decode(byte[] datagram, int length) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(datagram, 0, length))) {
      boolean isOfDoctor = in.readLong() >>> Integer.SIZE == MAGIC;
      int kind = in.readUnsignedByte();
      if (!isOfDoctor || kind >= Kind.values().length) {
        return Optional.empty();
      }
      long from = in.readLong();
      long to = in.readLong();
      int flow = in.readUnsignedShort();
      int number = in.readUnsignedShort();
      long clockUs = in.readLong();
      Map<String, String> facts = new HashMap<>();
      for (int left = in.readUnsignedByte(); left > 0; left--) {
        facts.put(in.readUTF(), in.readUTF().replaceAll("\\p{Cc}", "?")); // reaches a terminal
      }
      return Optional.of(
          new DoctorMessage(Kind.values()[kind], from, to, flow, number, clockUs, facts));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
