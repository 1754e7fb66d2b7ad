package io.hotpair.samples;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;

/** What docs/client.md shows of a program with many clients. */
public final class SharedDriverSample {
  private SharedDriverSample() {}

  /** A client on a driver that others could share; the driver ends with it. */
  public static HotpairClient connect(Settings settings, AnswerListener answers) {
    ClientDriver driver = ClientDriver.launch(settings, Throwable::printStackTrace);
    HotpairClient client =
        HotpairClient.connect(
            new ClientContext().settings(settings).driver(driver).listener(answers));
    driver.close();
    return client;
  }
}
