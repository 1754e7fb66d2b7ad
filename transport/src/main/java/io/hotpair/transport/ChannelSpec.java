package io.hotpair.transport;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import java.util.List;

/**
 * All that is needed to open one publication or subscription.
 *
 * @param purpose in a person's words, for errors: "control feed of node 1".
 * @param channel Aeron channel URI.
 * @param streamId Aeron stream id.
 * @param destinations channels to add after opening; empty unless the channel is a manual
 *     multi-destination-cast.
 */
public record ChannelSpec(String purpose, String channel, int streamId, List<String> destinations) {
  /** Keeps its own copy of the destinations. */
  public ChannelSpec {
    destinations = List.copyOf(destinations);
  }

  /** The same for longer payloads. */
  ChannelSpec carrying(int longestPayload) {
    return withTerms(DriverSettings.termLength(longestPayload));
  }

  /** The same with terms of so many bytes. */
  ChannelSpec withTerms(int length) {
    ChannelUri uri = ChannelUri.parse(channel);
    uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(length));
    int mtuLength = Integer.parseInt(uri.get(CommonContext.MTU_LENGTH_PARAM_NAME));
    uri.put(
        CommonContext.MTU_LENGTH_PARAM_NAME,
        Integer.toString(DriverSettings.mtuLength(mtuLength, length)));
    return new ChannelSpec(purpose, uri.toString(), streamId, destinations);
  }
}
