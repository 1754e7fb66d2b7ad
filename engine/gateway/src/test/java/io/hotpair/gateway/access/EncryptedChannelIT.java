package io.hotpair.gateway.access;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

  private static Tls load(TestIdentity gateway) throws Exception {
    return Tls.load(FileContent.of(gateway.keystore()), FileContent.of(gateway.password()), null);
  }

  @Test
  void shouldDeliverEachByteOnceToASlowReaderBeforeItCountsAsWritten() throws Exception {
    TestIdentity gateway = TestIdentity.create(directory, "localhost");
    SSLContext context = gateway.context(gateway);
    ByteBuffer up = ByteBuffer.allocate(3_000);
    ByteBuffer down = ByteBuffer.allocate(3_000);
    EncryptedChannel server = new EncryptedChannel(new End(up, down), load(gateway));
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

    assertEquals(2_950, server.write(ByteBuffer.allocate(2_950)));
    assertFalse(server.sendCloseNotify(), "the socket has no room for all of it");
    assertTrue(read(client, received.clear()));
    assertTrue(server.sendCloseNotify());
    assertEquals(-1, client.read(received));
    assertTrue(client.shutdownReceived());
  }

  @Test
  void shouldReadFilesFromWindowsAndRefuseAKeystoreWithoutAKey() throws Exception {
    TestIdentity gateway = TestIdentity.create(directory, "localhost");
    String pem = Files.readString(gateway.certificate());
    for (Charset charset : List.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16LE)) {
      Files.writeString(gateway.password(), "Z\u00FCrich", charset);
      assertFails(IOException.class, () -> load(gateway), "save it as UTF-8");
    }
    Files.writeString(gateway.certificate(), pem, StandardCharsets.UTF_16);
    assertFails(
        IOException.class,
        () -> Tls.certificates(FileContent.of(gateway.certificate())),
        "save it as UTF-8");

    Files.writeString(gateway.password(), "\uFEFF" + TestIdentity.SECRET + "\r\n");
    Files.writeString(gateway.certificate(), "\uFEFF" + pem + pem);
    assertEquals("TLS", load(gateway).context().getProtocol());
    assertEquals(2, Tls.certificates(FileContent.of(gateway.certificate())).size());
    try (OutputStream file = Files.newOutputStream(gateway.keystore())) {
      Tls.certificates(FileContent.of(gateway.certificate()))
          .store(file, TestIdentity.SECRET.toCharArray());
    }
    assertFails(IOException.class, () -> load(gateway), "it has no private key");
  }
}
