package io.hotpair.samples;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import java.time.Duration;

/** The README's calls. Each would run in a process of its own. */
final class StartSample {
  private StartSample() {}

  @SuppressWarnings("try")
  static long run(Settings ofWatchdog, Settings ofNode, byte[] operation) {
    ReplicaContext context = new ReplicaContext().serviceFactory(TallyService::new);
    try (Watchdog watchdog = Watchdog.launch(ofWatchdog); // on a third host
        Replica node = Replica.launch(context.settings(ofNode)); // on two hosts
        AsyncClient client = AsyncClient.connect(ofNode)) {
      Response answer = client.submit(operation, Duration.ofSeconds(60)).join();
      return answer.buffer().getLong(0);
    }
  }
}
