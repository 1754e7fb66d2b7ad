package io.hotpair.engine.replica;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.ChannelMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.testing.TextAssertions;
import io.hotpair.transport.Group;
import io.hotpair.transport.TestNode;
import io.hotpair.transport.channel.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** To a client, a node that receives but never answers looks like a node beyond a NAT. */
@Tag("slow")
class BlockedAnswersTest {
  @Test
  void shouldNameTheAddressThatGetsNoAnswers() {
    try (Group group = new Group(Topology.Mode.UNICAST, 2)) {
      TestNode node = new TestNode(group, 0);
      Settings settings =
          Settings.defaults()
              .with(Setting.CHANNEL, ChannelMode.UNICAST)
              .with(Setting.PORT_BASE, group.topology.portBase());
      try (HotpairClient client =
          HotpairClient.connect(
              new ClientContext().settings(settings).listener(Silent.of(AnswerListener.class)))) {
        group.onTurn(client::poll);

        group.await("a diagnosis", () -> client.standstill() != null && !node.ingress.isEmpty());

        String request = node.ingress.get(0);
        TextAssertions.assertContains(
            client.standstill(),
            "ANSWERS_BLOCKED",
            "NAT",
            request.substring(request.indexOf('=') + 1));
      }
    }
  }
}
