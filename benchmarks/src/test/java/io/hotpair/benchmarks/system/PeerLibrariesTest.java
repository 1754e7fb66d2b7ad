package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerLibrariesTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        ConsensusModule.class,
        Archive.class,
        MediaDriver.class,
        Aeron.class,
        UnsafeBuffer.class
      })
  void shouldGiveTheClientThePeersOwnLibraries(Class<?> own) throws Exception {
    ClassLoader loader = PeerLibraries.clients().getClass().getClassLoader();
    Class<?> loaded = loader.loadClass(own.getName());
    Path jar = Path.of(loaded.getProtectionDomain().getCodeSource().getLocation().toURI());
    assertTrue(PeerLibraries.jars().contains(jar), jar::toString);
  }

  @Test
  void shouldRunTheAeronOfTheClustersRelease() {
    assertEquals(
        ConsensusModule.class.getPackage().getImplementationVersion(),
        PeerLibraries.clients().version());
  }

  @Test
  void shouldPutThePeersLibrariesFirstOnANodesClassPath() {
    List<String> command = PeerJava.command(AeronClusterNode.class);
    String classPath = command.get(command.indexOf("-cp") + 1);
    List<Path> jars = PeerLibraries.jars();
    assertEquals(
        jars,
        Stream.of(classPath.split(File.pathSeparator, -1))
            .limit(jars.size())
            .map(Path::of)
            .toList());
  }
}
