package io.hotpair.transport;

import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.AnswerHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/** A client that records every answer. */
public final class TestClient implements AnswerHandler {
  public final List<String> answers = new ArrayList<>();
  public final List<byte[]> payloads = new ArrayList<>();
  final Set<Long> clusters = new TreeSet<>();
  public final MediaDriverLauncher driver;
  public final ClientTransport transport;
  private final Group group;
  private final Runnable poll;

  public TestClient(Group group) {
    this(group, "127.0.0.1", ClusterId.common());
  }

  TestClient(Group group, ClusterId cluster) {
    this(group, "127.0.0.1", cluster);
  }

  TestClient(Group group, String host) {
    this(group, host, ClusterId.common());
  }

  private TestClient(Group group, String host, ClusterId cluster) {
    this.group = group;
    driver = group.driver("client");
    transport =
        ClientTransport.launch(
            driver.aeron(),
            group.topology,
            host,
            this,
            group.rejections,
            cluster,
            SharedStreams.Users.SESSION);
    poll = () -> transport.poll(10);
    group.onTurn(poll);
  }

  void kill() {
    group.forget(poll);
    group.kill(driver);
  }

  @Override
  public void onAnswer(
      int nodeId,
      AnswerStatus status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    clusters.add(transport.answeringCluster());
    byte[] bytes = new byte[length];
    payload.getBytes(offset, bytes);
    answers.add(nodeId + " " + status + " " + sessionId + " " + clientSequence + " " + sequence);
    payloads.add(bytes);
  }
}
