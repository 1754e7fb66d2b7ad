package io.hotpair.benchmarks;

import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Compares the ways in which a client can reach a cluster. */
@Command(
    name = "setups",
    description =
        "Measures latency and cost in four setups, in turn: multicast, unicast, multicast with a"
            + " key, and a client in the primary's process.")
final class SetupsCommand extends RateCommand {
  @Override
  public void run() {
    String channel = Setting.CHANNEL.key();
    Map<String, String> keyed =
        Map.of(channel, "multicast", Setting.KEY_FILE.key(), temporaryKey().toString());
    HotpairSystem pair = load.hotpair();
    latency(
        List.of(
            pair.variant("multicast", Map.of(channel, "multicast")),
            pair.variant("unicast", Map.of(channel, "unicast")),
            pair.variant("with a key", keyed),
            pair.embedded(false)),
        true);
  }

  private static Path temporaryKey() {
    try {
      Path file = Files.createTempFile("hotpair-bench-", ".key");
      file.toFile().deleteOnExit();
      KeyFile.write(file, List.of(KeyFile.newKey()));
      return file;
    } catch (IOException e) {
      throw new CommandException("cannot create a temporary key file: " + e.getMessage(), e);
    }
  }
}
