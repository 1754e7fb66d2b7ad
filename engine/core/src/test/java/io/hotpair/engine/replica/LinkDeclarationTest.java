package io.hotpair.engine.replica;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java API checks links as a system file does. */
class LinkDeclarationTest {
  @Test
  void shouldGiveAReplicaTheLinksOfItsSystemFile(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("system"),
            """
            system.name = s
            system.hosts = a=127.0.0.1, b=127.0.0.1
            system.components = source, target
            system.link = source.trades -> target
            """);
    Settings settings =
        SystemSettings.load(file).replica("source", "a").with(Setting.DIR, directory);

    ReplicaContext context =
        new ReplicaContext().settings(settings).service(new PublishingService()).conclude();

    context.eventLog.close();
    assertEquals(List.of("trades -> s.target"), context.plan.application().feeding());
  }

  @Test
  void shouldRefuseALinkTwice() {
    ReplicaContext context = new ReplicaContext().link("source", "trades", Settings.defaults());
    assertFails(
        IllegalArgumentException.class,
        () -> context.link("source", "trades", Settings.defaults()),
        "twice");
  }

  @Test
  void shouldRefuseTwoTargetsThatWouldShareAHold() {
    ReplicaContext context = new ReplicaContext().feeds("trades", Settings.defaults());
    Settings other = Settings.defaults().with(Setting.PORT_BASE, 20_000);
    assertFails(
        IllegalArgumentException.class, () -> context.feeds("trades", other), "hotpair.cluster");
  }
}
