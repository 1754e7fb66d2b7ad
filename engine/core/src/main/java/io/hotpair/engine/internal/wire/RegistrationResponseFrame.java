package io.hotpair.engine.internal.wire;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WelcomeEncoder;

/** Encodes and decodes the watchdog's response to a registration request. */
public final class RegistrationResponseFrame {
  private static final ClusterConfiguration NONE = new ClusterConfiguration(0, 0, 0);

  private RegistrationResponseFrame() {}

  /** Encodes the response. The reason is truncated if it does not fit. */
  public static void encode(
      WelcomeEncoder encoder,
      int maxBodyLength,
      RegistrationRequest request,
      RegistrationResponse answer) {
    ClusterConfiguration configuration =
        answer.configuration() == null ? NONE : answer.configuration();
    int room = maxBodyLength - WelcomeEncoder.BLOCK_LENGTH - WelcomeEncoder.reasonHeaderLength();
    TimelineField.encode(answer.timeline(), encoder, WelcomeEncoder::timeline);
    encoder
        .targetId(request.nodeId())
        .processId(request.processId())
        .incarnation(answer.incarnation())
        .clusterId(answer.clusterId())
        .registerId(answer.registerId())
        .operationMaxLength(configuration.operationMaxLength())
        .sessionWindow(configuration.sessionWindow())
        .digestInterval(configuration.digestInterval())
        .reason(Texts.cut(answer.reason(), room));
  }

  /**
   * Decodes a frame whose reason has not been read yet. The frame's {@code targetId} and {@code
   * processId} identify the request that it responds to.
   */
  public static RegistrationResponse decode(WelcomeDecoder decoder) {
    ClusterConfiguration configuration =
        new ClusterConfiguration(
            decoder.operationMaxLength(), decoder.sessionWindow(), decoder.digestInterval());
    return new RegistrationResponse(
        decoder.incarnation(),
        decoder.clusterId(),
        decoder.registerId(),
        configuration.equals(NONE) ? null : configuration,
        decoder.reason(),
        Timeline.read(decoder::timeline));
  }
}
