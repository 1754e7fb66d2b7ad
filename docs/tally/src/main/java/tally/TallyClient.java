package tally;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.config.Settings;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/** Adds 1 to the tally a hundred times, in about ten seconds. */
final class TallyClient {
  public static void main(String[] arguments) throws InterruptedException {
    byte[] one = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(1).array();
    try (AsyncClient client = AsyncClient.connect(Settings.defaults())) {
      for (int count = 1; count <= 100; count++) {
        Response response = client.submit(one, Duration.ofSeconds(30)).join();
        System.out.println(count + " answered, the tally is " + response.buffer().getLong(0));
        Thread.sleep(100);
      }
    }
  }
}
