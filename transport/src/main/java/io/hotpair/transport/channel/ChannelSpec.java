package io.hotpair.transport.channel;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import java.util.List;
import org.agrona.SystemUtil;

/**
 * The parameters for opening one publication or subscription.
 *
 * @param purpose a description for error messages, such as "control feed of node 1".
 * @param channel the Aeron channel URI.
 * @param streamId the Aeron stream id.
 * @param destinations the channels to add after opening. The list is empty unless the channel uses
 *     manual multi-destination-cast.
 */
public record ChannelSpec(String purpose, String channel, int streamId, List<String> destinations) {
  /** Copies the list of destinations. */
  public ChannelSpec {
    destinations = List.copyOf(destinations);
  }

  /** Returns a copy whose terms are long enough for the given payload length. */
  public ChannelSpec carrying(int longestPayload) {
    return withTerms(DriverSettings.termLength(longestPayload));
  }

  /** Returns a copy with the given stream id. */
  public ChannelSpec withStreamId(int id) {
    return new ChannelSpec(purpose, channel, id, destinations);
  }

  /** Returns a publication's term length in bytes. */
  public int termLength() {
    String length = ChannelUri.parse(channel).get(CommonContext.TERM_LENGTH_PARAM_NAME);
    return (int) SystemUtil.parseSize(CommonContext.TERM_LENGTH_PARAM_NAME, length);
  }

  /** Returns a copy with the given term length in bytes. */
  public ChannelSpec withTerms(int length) {
    ChannelUri uri = ChannelUri.parse(channel);
    uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(length));
    int mtuLength = Integer.parseInt(uri.get(CommonContext.MTU_LENGTH_PARAM_NAME));
    uri.put(
        CommonContext.MTU_LENGTH_PARAM_NAME,
        Integer.toString(DriverSettings.mtuLength(mtuLength, length)));
    return new ChannelSpec(purpose, uri.toString(), streamId, destinations);
  }
}
