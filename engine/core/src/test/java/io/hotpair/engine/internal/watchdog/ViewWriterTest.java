package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.watchdog.MemoryRegister;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.ControlPublisher;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class ViewWriterTest {
  private final MemoryRegister register = new MemoryRegister(0, 1);
  private int edition;

  @Test
  void shouldAnnounceNewMetadataEvenIfItsHashIsTheSame() {
    ViewWriter writer = writerStartedAt(1);
    assertEquals(registration("Aa").hashCode(), registration("BB").hashCode());
    register.keep(register.metadata().with(List.of(registration("Aa"))));
    int first = editionOf(writer);
    assertEquals(first, editionOf(writer));

    register.keep(register.metadata().with(List.of(registration("BB"))));

    assertNotEquals(first, editionOf(writer));
  }

  @Test
  void shouldNotRepeatTheEditionOfAnEarlierProcess() {
    assertNotEquals(editionOf(writerStartedAt(1)), editionOf(writerStartedAt(2)));
  }

  private static ProcessRegistration registration(String label) {
    return new ProcessRegistration(
        new Member(1, 1), new StorageIdentity("host", "boot", "address", 1, 2, 3, false, label));
  }

  private int editionOf(ViewWriter writer) {
    writer.tell(View.NONE, 0, 1);
    return edition;
  }

  private ViewWriter writerStartedAt(long timeNs) {
    return new ViewWriter(
        new ControlPublisher(Silent.except(FrameSink.class, this::onSinkCall)),
        register,
        Roster.alone(SpeaksFrame.OWN),
        ClusterId.common(),
        new HostClocks(Topology.WATCHDOG_ID, () -> timeNs, () -> 0),
        () -> {});
  }

  private Object onSinkCall(String method, Object... arguments) {
    if (method.equals("maxPayloadLength")) {
      return DriverSettings.MTU_LENGTH;
    }
    edition =
        new ViewDecoder()
            .wrapAndApplyHeader((DirectBuffer) arguments[0], 0, new MessageHeaderDecoder())
            .edition();
    return SendResult.SENT;
  }
}
