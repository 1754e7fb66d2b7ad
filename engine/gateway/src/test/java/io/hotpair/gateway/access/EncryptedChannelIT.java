package io.hotpair.gateway.access;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.file.Path;
import java.util.Random;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tlschannel.ClientTlsChannel;
import tlschannel.TlsChannel;
import tlschannel.TlsChannelFlowControlException;

class EncryptedChannelIT {
  @TempDir private Path directory;

  /** One end of a non-blocking connection whose buffers are smaller than a TLS record. */
  private static final class End implements ByteChannel {
    private final ByteBuffer in;
    private final ByteBuffer out;

    End(ByteBuffer in, ByteBuffer out) {
      this.in = in;
      this.out = out;
    }

    private static int move(ByteBuffer from, ByteBuffer to) {
      int count = Math.min(from.remaining(), to.remaining());
      to.put(from.slice(from.position(), count));
      from.position(from.position() + count);
      return count;
    }

    @Override
    public int read(ByteBuffer buffer) {
      int count = move(in.flip(), buffer);
      in.compact();
      return count;
    }

    @Override
    public int write(ByteBuffer buffer) {
      return move(buffer, out);
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }

  /** Returns whether a byte could be read. */
  private static boolean read(TlsChannel client, ByteBuffer received) throws IOException {
    try {
      return client.read(received) > 0;
    } catch (TlsChannelFlowControlException e) {
      return false;
    }
  }

  @Test
  void shouldDeliverEachByteOnceToASlowReaderBeforeItCountsAsWritten() throws Exception {
    TestIdentity gateway = TestIdentity.create(directory, "localhost");
    SSLContext context = gateway.context(gateway);
    ByteBuffer up = ByteBuffer.allocate(3_000);
    ByteBuffer down = ByteBuffer.allocate(3_000);
    EncryptedChannel server =
        new EncryptedChannel(
            new End(up, down), Tls.load(gateway.keystore(), gateway.password(), null));
    TlsChannel client = ClientTlsChannel.newBuilder(new End(down, up), context).build();

    byte[] sent = new byte[100_000];
    new Random(1).nextBytes(sent);
    ByteBuffer received = ByteBuffer.allocate(2 * sent.length);
    for (int written = 0, round = 0; written < sent.length; round++) {
      assertTrue(round < 1_000, "stuck after " + written + " bytes");
      written += server.write(ByteBuffer.wrap(sent, written, sent.length - written));
      while (read(client, received)) {
        assertTrue(received.position() <= sent.length, "bytes were repeated");
      }
    }
    assertEquals(sent.length, received.flip().remaining());
    byte[] bytes = new byte[sent.length];
    received.get(bytes);
    assertArrayEquals(sent, bytes);
  }
}
