package io.hotpair.engine.internal.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.internal.wire.BacklogMark;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.membership.FollowedSites;
import io.hotpair.engine.kernel.state.AnswerChannel.Result;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerSender;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ClientChannelTest {
  private final List<String> calls = new ArrayList<>();
  private final FollowedSites sites = new FollowedSites();
  private final ClientChannel channel =
      new ClientChannel(Silent.except(AnswerSender.class, this::onCall), sites);
  private SendResult result = SendResult.SENT;

  /** Logs a message as its status and sequence, and any other call by its name. */
  private Object onCall(String method, Object... parts) {
    calls.add(method.equals("publish") ? parts[0] + " " + parts[3] : method);
    return method.equals("datagramPayloadLength") ? 1400 : result;
  }

  private Result send(Status status, long sequence) {
    return channel.send(status, 5, 1, sequence, new UnsafeBuffer(new byte[0]), 0, 0);
  }

  @Test
  void shouldAnnounceANewTimelineOnceBeforeItsAnswers() {
    send(Status.OK, 7);
    View view = LogRig.view(3, 3, 0, 0, 10);
    Timeline timeline = new Timeline(3, List.of());
    sites.configure(
        new Sites(List.of(new Site("east", 0b0011), new Site("west", 0b1100))),
        () ->
            new StoredView(
                1, view, List.of(), List.of(), -1, 0, timeline, LastLoss.NONE, SiteState.STEADY));
    sites.onJournal(new LogRig().with(1, 7, 3, 3).epochs);

    result = SendResult.BACK_PRESSURED;
    assertEquals(Result.BACK_PRESSURED, send(Status.OK, 9));
    result = SendResult.SENT;
    assertEquals(Result.SENT, send(Status.OK, 9));
    send(Status.OK, 10);

    String announcement = "QUERY_REFUSED 7";
    assertEquals(List.of("OK 7", announcement, announcement, "OK 9", "OK 10"), calls);
  }

  @Test
  void shouldMarkABacklogInMessagesThatEarlierClientsKnow() {
    send(Status.BACKLOG, 0);
    send(Status.BACKLOG_BEFORE_OPENING, 0);
    long mark = BacklogMark.SEQUENCE;
    assertEquals(List.of("SESSION_OPENED " + mark, "TAKES_NOTHING " + mark), calls);
  }

  @Test
  void shouldPassOtherCallsToTheTransport() {
    result = SendResult.NOT_CONNECTED;
    assertEquals(1400, channel.datagramPayloadLength());
    assertEquals(Result.NOT_CONNECTED, channel.flush());
    channel.close();
    assertEquals(List.of("datagramPayloadLength", "flush", "close"), calls);
  }
}
