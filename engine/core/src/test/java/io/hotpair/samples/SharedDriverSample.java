package io.hotpair.samples;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;

/** The example in docs/develop/client.md of a program with many clients. */
public final class SharedDriverSample {
  private SharedDriverSample() {}

  /**
   * Connects a client through a driver that other clients could share. The driver stops when the
   * client is closed.
   */
  public static HotpairClient connect(Settings settings, AnswerListener answers) {
    ClientDriver driver = ClientDriver.launch(settings, Throwable::printStackTrace);
    HotpairClient client =
        HotpairClient.connect(
            new ClientContext().settings(settings).driver(driver).listener(answers));
    driver.close();
    return client;
  }
}
