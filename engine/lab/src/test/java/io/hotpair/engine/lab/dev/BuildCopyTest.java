package io.hotpair.engine.lab.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildCopyTest {
  @TempDir private Path directory;

  private Path jar(String name, String classPath) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    Path jar = directory.resolve(name);
    Files.createDirectories(jar.getParent());
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  @Test
  void shouldFollowTheManifestsClassPath() throws IOException {
    jar("my lib/book.jar", "../app.jar");
    Path app = jar("app.jar", ". missing.jar my%20lib/book.jar");

    String copies = BuildCopy.of(app.toString(), directory.resolve("build"));

    assertEquals(
        List.of(
            directory.resolve("build/0/app.jar"), directory.resolve("build/1/book.jar"), directory),
        Stream.of(copies.split(":")).map(Path::of).filter(Files::exists).toList());
  }

  @Test
  void shouldLeaveOutTheClustersDirectoryAndTheClassesOfAnEarlierBuild() throws IOException {
    Path old = Files.writeString(directory.resolve("Old.class"), "old");
    try (DevDirectory dev = new DevDirectory(directory.resolve("dev"))) {
      BuildCopy.of(directory.toString(), dev.path().resolve("build"));
      Files.move(old, directory.resolve("New.class"));

      Path copy = Path.of(BuildCopy.of(directory.toString(), dev.path().resolve("build")));

      assertEquals(List.of("New.class"), List.of(copy.toFile().list()));
      assertFalse(Files.isSameFile(copy.resolve("New.class"), directory.resolve("New.class")));
    }
  }

  @Test
  void shouldDeleteNeitherItsSourceNorTheTargetOfALink() throws IOException {
    Path app = jar("lib/app.jar", "missing.jar");
    Path target = directory.resolve("copy");
    String copy = BuildCopy.of(app.toString(), target);
    Files.createSymbolicLink(target.resolve("link"), app.getParent());

    assertThrows(CommandException.class, () -> BuildCopy.of(copy, target));
    assertTrue(Files.exists(Path.of(copy)));
    BuildCopy.of(app.toString(), target);
    assertTrue(Files.exists(app));
  }
}
