package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.testing.StrictListener;
import io.hotpair.transport.channel.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LongAnswerTest implements StrictListener {
  @TempDir private Path directory;
  private final List<String> heard = new ArrayList<>();

  @Test
  void shouldNotifyTheClientAndKeepServingWhenAnAnswerIsTooLong() {
    int longest = ReplicatedService.MAX_ANSWER_LENGTH;
    assertEquals(Topology.MAX_PAYLOAD_LENGTH, longest);
    try (PairHarness pair =
        new PairHarness(directory, "unicast", 2, ScriptedService::new).startAll()) {
      await("both nodes in their places", pair::isWhole);
      try (HotpairClient client = pair.connect(this)) {
        client.awaitOpen(10_000);
        for (int length : new int[] {8, longest + 1, longest, 9}) {
          UnsafeBuffer operation = ScriptedService.operation(length, 0);
          client.offer(operation, 0, operation.capacity());
        }
        await("all answers", client::poll, () -> heard.size() == 4);
        assertEquals(
            List.of(
                "1: 8",
                "2: the answer has 1048577 bytes, a client can be given 1048576",
                "3: 1048576",
                "4: 9"),
            heard);
        await("both have applied it", () -> pair.replica(0).applied() == pair.replica(1).applied());
        assertEquals(true, pair.isWhole());
      }
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    heard.add(clientSequence + ": " + length);
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    heard.add(clientSequence + ": " + reason);
  }
}
