package io.hotpair.engine.lab.dev;

import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceJars;
import io.hotpair.journal.disk.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Copies the service's class path for the nodes. They load classes late, and are restarted, so
 * after a recompile they would otherwise run different builds.
 */
final class BuildCopy {
  private BuildCopy() {}

  /** Replaces the target's contents, and returns the class path of the copies. */
  static String of(String classPath, Path target) {
    try {
      Set<Path> sources = new LinkedHashSet<>();
      List<String> uncopied = new ArrayList<>();
      for (Path file : new ServiceJars(classPath).files()) {
        add(file, sources, uncopied);
      }
      if (Files.exists(target)) {
        requireOutside(target.toRealPath(), sources);
        DurableFiles.deleteTree(target);
      }
      List<String> copies = new ArrayList<>();
      for (Path source : sources) {
        Path parent = target.resolve(Integer.toString(copies.size()));
        DurableFiles.createDirectories(parent);
        Path copy = parent.resolve(String.valueOf(source.getFileName()));
        copy(source, copy);
        copies.add(copy.toString());
      }
      copies.addAll(uncopied);
      return String.join(File.pathSeparator, copies);
    } catch (IOException e) {
      throw new CommandException(
          "the service's classes cannot be copied to "
              + (target + " (" + e + "). Wait for the build to end, and try again"),
          e);
    }
  }

  private static void requireOutside(Path target, Set<Path> sources) {
    if (sources.stream().anyMatch(source -> source.startsWith(target))) {
      throw new CommandException(
          "--jar names files in " + target + ", which each start replaces. Copy them elsewhere");
    }
  }

  /**
   * Also adds what a jar's manifest refers to, because a copy's relative paths lead nowhere. Such a
   * directory stays where it is, because many manifests name their own, whatever else it holds.
   */
  private static void add(Path file, Set<Path> sources, List<String> uncopied) throws IOException {
    if (Files.exists(file) && sources.add(file.toRealPath()) && !Files.isDirectory(file)) {
      for (Path entry : classPathOf(file)) {
        if (Files.isDirectory(entry)) {
          uncopied.add(entry.toString());
        } else {
          add(entry, sources, uncopied);
        }
      }
    }
  }

  private static List<Path> classPathOf(Path file) {
    List<Path> entries = new ArrayList<>();
    try (JarFile jar = new JarFile(file.toFile())) {
      Manifest manifest = jar.getManifest();
      String text =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (String entry : text == null ? new String[0] : text.trim().split("\\s+", -1)) {
        URI uri = file.toUri().resolve(entry);
        if ("file".equals(uri.getScheme())) {
          entries.add(Path.of(uri));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      // A class loader, too, ignores what it cannot read.
    }
    return entries;
  }

  private static void copy(Path source, Path copy) throws IOException {
    Files.walkFileTree(
        source,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes unused)
              throws IOException {
            if (DevDirectory.isOne(directory)) {
              return FileVisitResult.SKIP_SUBTREE; // with '--jar .', the copy would contain itself
            }
            Files.createDirectory(copy.resolve(source.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (attributes.isRegularFile()) {
              Files.copy(file, copy.resolve(source.relativize(file)));
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
