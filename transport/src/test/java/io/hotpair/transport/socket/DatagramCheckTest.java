package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import io.aeron.protocol.HeaderFlyweight;
import io.hotpair.transport.Datagram;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DatagramCheckTest {
  static Stream<Named<Datagram>> wellFormed() {
    return Stream.of(
        named("heartbeat", Datagram.at(64).heartbeat()),
        named("empty frame", Datagram.at(0).data(32)),
        named("several frames", twoFrames()),
        named("data, then padding", Datagram.at(0).data(40).padding(4096)),
        named("setup", Datagram.setup()),
        named("longest terms", Datagram.setup().withInt(28, 16 << 20).withInt(32, 65_504)),
        named("status message", Datagram.ofType(HeaderFlyweight.HDR_TYPE_SM, 36)),
        named("NAK", nak()),
        named("question", Datagram.ofType(LifeFrame.QUESTION, 24)),
        named("answer", Datagram.ofType(LifeFrame.ANSWER, 32)));
  }

  static Stream<Named<Datagram>> malformed() {
    return Stream.of(
        named("nothing", Datagram.at(0)),
        named("truncated header", Datagram.at(0).data(32).withLength(31)),
        named("frame shorter than its header", Datagram.at(0).data(8)),
        named("second frame shorter than its header", Datagram.at(0).data(40).data(31)),
        named("negative length", twoFrames().withInt(64, -32)),
        named("length that overflows", twoFrames().withInt(64, Integer.MAX_VALUE)),
        named("frame longer than the datagram", twoFrames().withInt(64, 65)),
        named("trailing bytes", twoFrames().withLength(136)),
        named("heartbeat before data", Datagram.at(0).heartbeat().data(40)),
        named("other version", twoFrames().withInt(68, 0x1C001)),
        named("other type", twoFrames().withInt(68, 0x101C000)),
        named("other term offset", twoFrames().withInt(72, 0)),
        named("other session", twoFrames().withInt(76, 8)),
        named("other stream", twoFrames().withInt(80, 101)),
        named("other term", twoFrames().withInt(84, 0)),
        named("unaligned term offset", Datagram.at(8).data(40)),
        named("negative term offset", Datagram.at(-32).heartbeat()),
        named("empty padding", Datagram.at(0).padding(0)),
        named("short padding", Datagram.at(0).data(40).padding(8)),
        named("padding that overflows", Datagram.at(0).padding(Integer.MAX_VALUE)),
        named("data after padding", Datagram.at(0).padding(32).data(40)),
        named("truncated setup", Datagram.setup().withLength(36)),
        named("terms of 32 MiB", Datagram.setup().withInt(28, 32 << 20)),
        named("terms of 32 KiB", Datagram.setup().withInt(28, 32 << 10)),
        named("terms of 96 KiB", Datagram.setup().withInt(28, 96 << 10)),
        named("MTU without room for data", Datagram.setup().withInt(32, 32)),
        named("unaligned MTU", Datagram.setup().withInt(32, 1400)),
        named("MTU above the longest message", Datagram.setup().withInt(32, 8192 + 32)),
        named("join offset past the term", Datagram.setup().withInt(8, 64 << 10)),
        named("join before the first term", Datagram.setup().withInt(24, Integer.MAX_VALUE - 1)),
        named("short status message", Datagram.ofType(HeaderFlyweight.HDR_TYPE_SM, 28)),
        named("NAK at an unaligned offset", nak().withInt(20, 4)),
        named("NAK of a negative length", nak().withInt(24, -1)),
        named("error frame", Datagram.ofType(HeaderFlyweight.HDR_TYPE_ERR, 40)),
        named("short question", Datagram.ofType(LifeFrame.QUESTION, 16)),
        named("answer without a join position", Datagram.ofType(LifeFrame.ANSWER, 24)),
        named("unaligned join position", Datagram.ofType(LifeFrame.ANSWER, 32).withInt(28, 4)));
  }

  @ParameterizedTest
  @MethodSource("wellFormed")
  void shouldAccept(Datagram datagram) {
    assertTrue(DatagramCheck.isWellFormed(datagram.received()));
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void shouldReject(Datagram datagram) {
    assertFalse(DatagramCheck.isWellFormed(datagram.received()));
  }

  private static Datagram twoFrames() {
    return Datagram.at(0).data(40).data(64);
  }

  private static Datagram nak() {
    return Datagram.ofType(HeaderFlyweight.HDR_TYPE_NAK, 28);
  }
}
