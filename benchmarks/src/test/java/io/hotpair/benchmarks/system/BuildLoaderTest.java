package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

final class BuildLoaderTest {
  @Test
  void shouldTakeHotpairAeronAndAgronaFromTheOtherBuild()
      throws ClassNotFoundException, IOException {
    List<Path> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .map(Path::of)
            .toList();

    try (BuildLoader other = new BuildLoader(jars)) {

      assertNotSame(Settings.class, other.loadClass(Settings.class.getName()));
      assertNotSame(Aeron.class, other.loadClass(Aeron.class.getName()));
      assertNotSame(UnsafeBuffer.class, other.loadClass(UnsafeBuffer.class.getName()));
      assertSame(DirectBuffer.class, other.loadClass(DirectBuffer.class.getName()));
      assertSame(LoadTarget.class, other.loadClass(LoadTarget.class.getName()));
    }
  }

  @Test
  void shouldNeverFallBackToThisBuildsLibrary() {
    Clients clients = BuildLoader.clientsOf(List.of(Path.of("missing.jar")));
    Exception refusal =
        assertThrows(CommandException.class, () -> clients.connect(Map.of(), null, null));
    assertTrue(refusal.getMessage().startsWith("the other build's client cannot run here"));
  }
}
