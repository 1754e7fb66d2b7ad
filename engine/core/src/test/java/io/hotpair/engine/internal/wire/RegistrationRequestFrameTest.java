package io.hotpair.engine.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WelcomeEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RegistrationRequestFrameTest {
  /** The body length available in the shortest datagram that a topology allows. */
  private static final int SHORT = 512 - 32 - 8;

  private static final String LETTER = "\u00e4\u4e16\ud83d\ude00"; // 9 bytes

  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);

  @Test
  void shouldCarryAClaim() {
    RegistrationRequestFrame sent = request("desk 7", "4711@host:/data/" + LETTER);

    assertEquals(sent, carry(sent, 1000));
  }

  @Test
  void shouldTruncateOnlyDisplayText() {
    RegistrationRequestFrame sent = request(LETTER.repeat(20), LETTER.repeat(100));

    RegistrationRequestFrame heard = carry(sent, SHORT);

    assertTrue(heard.isFor(sent.clusterName()));
    assertFalse(heard.isFor("x" + sent.clusterName()));
    StorageIdentity storage = heard.request().storage();
    assertTrue(sent.request().storage().label().startsWith(storage.label()));
    assertTrue(storage.label().length() > 5);
    assertEquals(sent.request().storage().bootId(), storage.bootId());
    assertEquals(sent.request().storage().machineId(), storage.machineId());
    assertEquals(sent.request().storage().address(), storage.address());
  }

  @Test
  void shouldCarryAWelcomeAndARefusal() {
    RegistrationResponse response =
        new RegistrationResponse(3, 4, 5, new ClusterConfiguration(7, 8, 9), "", Timeline.ROOT);
    RegistrationResponse refusal =
        new RegistrationResponse(0, 4, 5, null, LETTER.repeat(100), Timeline.ROOT);

    assertEquals(response, carry(response));
    RegistrationResponse heard = carry(refusal);
    assertEquals(null, heard.configuration());
    assertTrue(refusal.reason().startsWith(heard.reason()));
    assertTrue(heard.reason().length() > 100);
  }

  private static RegistrationRequestFrame request(String clusterName, String label) {
    String uuid = "01234567-89ab-cdef-0123-456789abcdef";
    StorageIdentity storage =
        new StorageIdentity(uuid, uuid, "2001:db8::1:2:3:4", 1, 2, 3, true, label);
    return new RegistrationRequestFrame(
        clusterName,
        new RegistrationRequest(
            1,
            -2,
            0,
            0,
            3,
            4,
            5,
            6,
            new Position(7, 8),
            new ClusterConfiguration(9, 10, 11),
            new WireVersions(12, 13),
            storage,
            true,
            Timeline.ROOT,
            new NodeDetails(14, 15, new Position(16, 17))));
  }

  private RegistrationRequestFrame carry(RegistrationRequestFrame frame, int maxBodyLength) {
    JoinEncoder encoder = new JoinEncoder().wrap(buffer, 0);
    frame.encode(encoder, maxBodyLength);
    assertTrue(encoder.encodedLength() <= maxBodyLength);
    return RegistrationRequestFrame.decode(
        new JoinDecoder().wrap(buffer, 0, JoinDecoder.BLOCK_LENGTH, JoinDecoder.SCHEMA_VERSION));
  }

  private RegistrationResponse carry(RegistrationResponse answer) {
    WelcomeEncoder encoder = new WelcomeEncoder().wrap(buffer, 0);
    RegistrationRequest request = request("desk", "here").request();
    RegistrationResponseFrame.encode(encoder, SHORT, request, answer);
    assertTrue(encoder.encodedLength() <= SHORT);
    WelcomeDecoder decoder =
        new WelcomeDecoder()
            .wrap(buffer, 0, WelcomeDecoder.BLOCK_LENGTH, WelcomeDecoder.SCHEMA_VERSION);
    assertEquals(request.nodeId(), decoder.targetId());
    assertEquals(request.processId(), decoder.processId());
    return RegistrationResponseFrame.decode(decoder);
  }
}
