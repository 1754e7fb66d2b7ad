package io.hotpair.compatibility;

import io.hotpair.testing.LastRelease;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A built checkout, its unpacked archive, and the jars of its public API. */
record Release(Path checkout, Path home, List<Path> jars) {
  static Release buildLast(Path directory) throws IOException {
    return unpack(LastRelease.build(directory), directory.resolve("archive"));
  }

  static Release unpack(Path checkout, Path home) throws IOException {
    List<Path> archive = files(checkout.resolve("engine/dist/target"), ".*[.]tar[.]gz");
    Program.of("tar", "-xzf", archive, "--strip-components=1", "-C", Files.createDirectory(home))
        .expect(0);
    List<Path> jars = new ArrayList<>(files(home.resolve("lib"), "hotpair-.*"));
    String version =
        archive.get(0).getFileName().toString().replaceAll("^hotpair|[.]tar[.]gz$", "");
    jars.add(checkout.resolve("engine/kit/target/hotpair-test-kit" + version + ".jar"));
    return new Release(checkout, home, jars);
  }

  private static List<Path> files(Path directory, String pattern) {
    return TestFiles.list(directory)
        .filter(file -> file.getFileName().toString().matches(pattern))
        .toList();
  }

  Program hotpair(Object... arguments) {
    return Program.of(home.resolve("hotpair"), arguments)
        .env("JAVA_HOME", System.getProperty("java.home"))
        .env("HOTPAIR_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
        .env("HOTPAIR_WARM_UP", "off");
  }

  /** Returns a page of the generated reference. */
  String page(String name) {
    return TestFiles.text(checkout.resolve("docs/reference").resolve(name));
  }
}
