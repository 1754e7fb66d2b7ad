package tally;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.Output;
import io.hotpair.kit.TestPair;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class VenueTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @RegisterExtension final TestPair pair = TestPair.of(VenueService::new);

  @Test
  void shouldKeepPositionsThroughAFailover() {
    AsyncClient alice = pair.client(new AsyncClientContext().sessionName("alice"));
    assertEquals(5, alice.submit(order(5), TIMEOUT).join().buffer().getLong(0));
    assertEquals(0, pair.client().submit(order(9), TIMEOUT).join().bytes().length); // anonymous

    pair.awaitHot();
    pair.kill(pair.primary());
    alice.submit(order(2), TIMEOUT).join();

    assertEquals(7, alice.query(new byte[1], TIMEOUT).join().buffer().getLong(0));
    Output trade = pair.outputs("trades").await(2).get(1);
    assertEquals(2, trade.buffer().getInt(trade.offset()));
    Output position = pair.ownerOutputs(1).await(2).get(1);
    assertEquals(7, position.buffer().getLong(position.offset()));
  }

  private static byte[] order(int quantity) {
    return ByteBuffer.allocate(4).order(ByteOrder.nativeOrder()).putInt(quantity).array();
  }
}
