package io.hotpair.compatibility;

import io.hotpair.testing.LastRelease;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A built checkout, its unpacked archive, the jars of its public API, and the JDK that runs it. */
record Release(Path checkout, Path home, List<Path> jars, String jdk) {
  private static final String OWN_JDK = System.getProperty("java.home");

  /** Builds the last release. It runs on the JDK in {@code -Dlast.release.jdk}, if that is set. */
  static Release buildLast(Path directory) throws IOException {
    Release last = unpack(LastRelease.build(directory), directory.resolve("archive"));
    String jdk = System.getProperty("last.release.jdk", OWN_JDK);
    return new Release(last.checkout, last.home, last.jars, jdk);
  }

  static Release unpack(Path checkout, Path home) throws IOException {
    List<Path> archive = files(checkout.resolve("engine/dist/target"), ".*[.]tar[.]gz");
    Program.of("tar", "-xzf", archive, "--strip-components=1", "-C", Files.createDirectory(home))
        .expect(0);
    List<Path> jars = new ArrayList<>(files(home.resolve("lib"), "hotpair-.*"));
    String version =
        archive.get(0).getFileName().toString().replaceAll("^hotpair|[.]tar[.]gz$", "");
    jars.add(checkout.resolve("engine/kit/target/hotpair-test-kit" + version + ".jar"));
    return new Release(checkout, home, jars, OWN_JDK);
  }

  private static List<Path> files(Path directory, String pattern) {
    return TestFiles.list(directory)
        .filter(file -> file.getFileName().toString().matches(pattern))
        .toList();
  }

  Program hotpair(Object... arguments) {
    return Program.of(home.resolve("hotpair"), arguments)
        .env("JAVA_HOME", jdk)
        .env("HOTPAIR_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
        .env("HOTPAIR_WARM_UP", "off");
  }

  /** Returns a reference page. Up to 0.4.0, these pages were directly in {@code docs}. */
  String page(String name) {
    Path reference = checkout.resolve("docs/reference");
    return TestFiles.text(
        (Files.isDirectory(reference) ? reference : reference.getParent()).resolve(name));
  }
}
