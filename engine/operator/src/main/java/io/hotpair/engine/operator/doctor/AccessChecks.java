package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that this user can change a server's files, such as those that root has left behind. */
final class AccessChecks extends SimpleFileVisitor<Path> {
  private static final String CHECK = "permissions";

  /** A volume's root has this directory, which only root can read, and which no server opens. */
  private static final String OF_FILE_SYSTEM = "lost+found";

  private @Nullable Path denied;

  private AccessChecks() {}

  static List<Finding> run(Setup setup) throws IOException {
    List<Finding> findings = new ArrayList<>();
    if (setup.role() != Setup.Role.CLIENT && Files.isDirectory(setup.directory())) {
      findings.add(ofTree(setup.directory()));
    }
    Settings settings = setup.settings();
    if (setup.role() == Setup.Role.REPLICA
        && settings.getEnum(Setting.RETENTION, RetentionPolicy.class) == RetentionPolicy.ARCHIVE) {
      findings.add(ofArchive(Path.of(settings.get(Setting.RETENTION_ARCHIVE_DIR))));
    }
    return findings;
  }

  private static Finding ofArchive(Path archive) {
    Path existing = HostChecks.existing(archive);
    return Files.isDirectory(existing) && Files.isWritable(existing)
        ? Finding.ok(CHECK, "This user can write " + archive + ".")
        : Finding.fail(
            CHECK,
            "This user cannot write "
                + archive
                + ". Make hotpair.retention.archive.dir a writable directory.");
  }

  private static Finding ofTree(Path directory) throws IOException {
    AccessChecks walk = new AccessChecks();
    Files.walkFileTree(directory.toRealPath(), walk);
    return walk.denied == null
        ? Finding.ok(CHECK, "This user can write all files in " + directory + ".")
        : Finding.fail(
            CHECK,
            "This user cannot read and write "
                + walk.denied
                + ". Give hotpair.dir to the user that runs Hotpair, with 'chown -R'.");
  }

  @Override
  public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
    return directory.endsWith(OF_FILE_SYSTEM) ? FileVisitResult.SKIP_SUBTREE : check(directory);
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    return check(file);
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException e) {
    return file.endsWith(OF_FILE_SYSTEM) ? FileVisitResult.CONTINUE : check(file);
  }

  private FileVisitResult check(Path file) {
    // A running node may just have deleted the file.
    if ((Files.isReadable(file) && Files.isWritable(file)) || Files.notExists(file)) {
      return FileVisitResult.CONTINUE;
    }
    denied = file;
    return FileVisitResult.TERMINATE;
  }
}
