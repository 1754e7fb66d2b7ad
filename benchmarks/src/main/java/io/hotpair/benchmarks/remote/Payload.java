package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.PeerLibraries;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceJars;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files that the hosts need, by their names in a session's directory. */
public final class Payload {
  private final Map<String, Path> forAll = new LinkedHashMap<>();
  private final Map<String, Path> forClient = new LinkedHashMap<>();
  private final String classPath;

  /** Starts with this process's class path, and the jars of Aeron Cluster. */
  public Payload() {
    String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
    classPath = addJars("lib", Stream.of(entries).map(Path::of).filter(Files::exists).toList());
    for (Path jar : PeerLibraries.jars()) {
      forAll.put("lib/" + PeerLibraries.DIRECTORY + "/" + jar.getFileName(), jar);
    }
  }

  /** Adds the jars of a user's service, and returns their class path on the hosts. */
  public String addService(String serviceClassPath) {
    return addJars("input", new ServiceJars(serviceClassPath).files());
  }

  /** Adds a file that only the client reads, and returns its name there. */
  public String addInput(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new CommandException(
          file + " is not a regular file, so it cannot be copied. Check its name");
    }
    String name = "input/" + plainNameOf(file);
    forClient.put(name, file);
    return name;
  }

  private String addJars(String directory, List<Path> entries) {
    StringJoiner names = new StringJoiner(":");
    for (Path entry : entries) {
      boolean isDirectory = Files.isDirectory(entry);
      String name =
          directory
              + "/"
              + forAll.size()
              + "-"
              + (isDirectory ? "classes.jar" : plainNameOf(entry));
      forAll.put(name, isDirectory ? pack(entry) : entry);
      names.add(name);
    }
    return names.toString();
  }

  private static String plainNameOf(Path file) {
    return String.valueOf(file.getFileName()).replaceAll("[^A-Za-z0-9._-]", "_");
  }

  /** Packs a directory of classes into a jar, which is deleted when this process exits. */
  private static Path pack(Path directory) {
    try (Stream<Path> files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
      Path jar = Files.createTempFile("hotpair-", ".jar");
      jar.toFile().deleteOnExit();
      try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          out.putNextEntry(new ZipEntry(directory.relativize(file).toString()));
          Files.copy(file, out);
        }
      }
      return jar;
    } catch (IOException | UncheckedIOException e) {
      throw new CommandException(
          "cannot pack " + directory + " for the hosts: " + e.getMessage(), e);
    }
  }

  String classPath() {
    return classPath;
  }

  Map<String, Path> filesFor(Role role) {
    Map<String, Path> files = new LinkedHashMap<>(forAll);
    if (role == Role.CLIENT) {
      files.putAll(forClient);
    }
    return files;
  }
}
