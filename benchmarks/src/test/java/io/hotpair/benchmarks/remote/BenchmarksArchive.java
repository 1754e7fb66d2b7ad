package io.hotpair.benchmarks.remote;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.nio.file.Path;

/** The second archive, as the build has made it. */
final class BenchmarksArchive {
  private BenchmarksArchive() {}

  /** Unpacks the archive into an empty directory, and returns its root. */
  static Path unpackInto(Path directory) {
    return unpack("benchmarks", directory);
  }

  static Path unpack(String module, Path directory) {
    Path archive =
        TestFiles.list(TestFiles.HOME.resolve(module + "/target"))
            .filter(file -> file.toString().endsWith(".tar.gz"))
            .findAny()
            .orElseThrow(() -> new AssertionError("Build the archives first: mvn package"));
    Program.of("tar", "-xzf", archive, "-C", directory).expect(0);
    return TestFiles.list(directory).findAny().orElseThrow();
  }
}
