package io.hotpair.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The last release in the table of docs/operate/releases.md. */
public final class LastRelease {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| [0-9.]+ \\| ([0-9a-f]{7,}) \\|");

  private LastRelease() {}

  /** Builds the release from the Git history, and returns its checkout inside the directory. */
  public static Path build(Path directory) throws IOException {
    String table = Files.readString(TestFiles.HOME.resolve("docs/operate/releases.md"));
    String commit = ROW.matcher(table).results().reduce((a, b) -> b).orElseThrow().group(1);
    assumeTrue(
        Program.succeeds("git", "-C", TestFiles.HOME, "cat-file", "-e", commit),
        "needs the Git history with commit " + commit + ": run 'git fetch --unshallow'");
    Path source = Files.createDirectories(directory.resolve("source"));
    Path tar = directory.resolve("source.tar");
    Program.of("git", "-C", TestFiles.HOME, "archive", "-o", tar, commit).expect(0);
    Program.of("tar", "-xf", tar).in(source).expect(0);
    Program.of("mvn", "-B", "-q", "-DskipTests", "-pl", "engine/dist", "-am", "package")
        .in(source)
        .env("MAVEN_BASEDIR", source)
        .within(TestTimeouts.COMPUTATION)
        .expect(0);
    return source;
  }
}
