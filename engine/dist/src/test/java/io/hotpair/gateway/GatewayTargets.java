package io.hotpair.gateway;

import io.hotpair.fuzz.Target;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.agrona.DirectBuffer;

/** Fuzz targets for the SoupBinTCP gateway. */
public final class GatewayTargets {
  private GatewayTargets() {}

  public static List<Target> all() {
    String login = String.format(Locale.ROOT, "alice secret    %s%20d", HistoryToken.text(7), 12);
    ByteArrayOutputStream seed = new ByteArrayOutputStream();
    seed.writeBytes(Soup.packet(Soup.DEBUG, "hello"));
    seed.writeBytes(Soup.packet(Soup.LOGIN_REQUEST, login));
    seed.writeBytes(Soup.packet(Soup.CLIENT_HEARTBEAT, ""));
    seed.writeBytes(Soup.packet(Soup.UNSEQUENCED_DATA, "\0\0\0\0\0\0\0\14order"));
    seed.writeBytes(Soup.packet(Soup.QUERY, "12345678Pdepth"));
    seed.writeBytes(Soup.packet(Soup.LOGOUT_REQUEST, ""));
    byte[] exclusive = Soup.packet(Soup.EXCLUSIVE_LOGIN_REQUEST, login + "R");
    return List.of(
        new Target("soup-stream", GatewayTargets::read, List.of(seed.toByteArray(), exclusive)));
  }

  private static boolean read(byte[] input) throws IOException {
    Trickle channel = new Trickle(ByteBuffer.wrap(input));
    LoginRequestReader logins = new LoginRequestReader(Set.of("ALICE"));
    try {
      LoginRequest login = null;
      while (login == null) {
        login = logins.read(channel);
      }
      if (Position.of(login).next() < 0) {
        throw new AssertionError("a negative sequence number");
      }
    } catch (ProtocolException | EOFException | RefusedException e) {
      return false;
    }
    PacketReader packets = new PacketReader();
    Operations operations = new Operations();
    try {
      do {
        for (; packets.hasPacket(); packets.take()) {
          packets.handle(operations);
        }
      } while (packets.read(channel) >= 0);
    } catch (RefusedException e) {
      return e.ending().code() == Ending.Code.LOGOUT;
    }
    return true;
  }

  private static final class Operations implements PacketReader.OperationHandler {

    @Override
    public boolean query(long id, QueryKind kind, DirectBuffer query) {
      return offer(id, query, 0, query.capacity());
    }

    @Override
    public boolean offer(long number, DirectBuffer buffer, int offset, int length) {
      return Target.copy(buffer, offset, length).length == length;
    }
  }

  /** Delivers the input in parts of growing length, with an empty read after each. */
  private static final class Trickle implements ByteChannel {
    private final ByteBuffer rest;
    private int reads;

    Trickle(ByteBuffer rest) {
      this.rest = rest;
    }

    @Override
    public int read(ByteBuffer to) {
      if (!rest.hasRemaining()) {
        return -1;
      }
      int count =
          ++reads % 2 == 0 ? 0 : Math.min(reads, Math.min(rest.remaining(), to.remaining()));
      to.put(rest.slice(rest.position(), count));
      rest.position(rest.position() + count);
      return count;
    }

    @Override
    public int write(ByteBuffer from) {
      throw new AssertionError("a decoder writes nothing");
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
