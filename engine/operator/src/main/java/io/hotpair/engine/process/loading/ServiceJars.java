package io.hotpair.engine.process.loading;

import io.hotpair.engine.config.SettingsException;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;

/** The jars and directories of {@code hotpair.service.jar}. */
public final class ServiceJars {
  static final String SETTING = "hotpair.service.jar (--jar) = ";

  private static final String ALL_JARS = "*";

  private final List<Path> files = new ArrayList<>();
  private final boolean isGiven;

  /** Parses a class path. An entry such as {@code lib/*} stands for all jars in that directory. */
  public ServiceJars(String classPath) {
    isGiven = !classPath.isEmpty();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (!entry.isEmpty()) {
        files.addAll(files(entry));
      }
    }
  }

  private static List<Path> files(String entry) {
    boolean isAll = entry.endsWith(ALL_JARS);
    Path path = Path.of(isAll ? entry.substring(0, entry.length() - 1) : entry);
    if (isAll ? !Files.isDirectory(path) : Files.notExists(path)) {
      throw new SettingsException(
              SETTING + entry + ": there is no such " + (isAll ? "directory" : "file"))
          .retryable();
    }
    if (!Files.isReadable(path)) {
      throw new SettingsException(
              SETTING + entry + ": user " + System.getProperty("user.name") + " may not read it")
          .retryable();
    }
    if (!isAll) {
      return List.of(path);
    }
    List<Path> jars = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(path, "*.jar")) {
      found.forEach(jars::add);
    } catch (IOException e) {
      throw new SettingsException(SETTING + entry + " cannot be read: " + e.getMessage())
          .retryable();
    }
    // Sort, because directory order differs between hosts and determines which copy of a duplicate
    // class is loaded.
    jars.sort(null);
    return jars;
  }

  /** Returns the jars and directories, in the order in which they are searched. */
  public List<Path> files() {
    return List.copyOf(files);
  }

  /** Returns a class loader for the jars. The loader is never closed. */
  ClassLoader newLoader() {
    ClassLoader own = ServiceJars.class.getClassLoader();
    return files.isEmpty()
        ? own
        : new ServiceJarLoader(files.stream().map(ServiceJars::url).toArray(URL[]::new), own);
  }

  private static URL url(Path file) {
    try {
      return file.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new SettingsException(SETTING + file + " cannot be read: " + e.getMessage());
    }
  }

  /**
   * Returns an exception that explains why a lookup in the jars failed. If one of the jars is
   * unusable, the exception names that jar, because a class loader would skip it silently.
   * Otherwise the exception reports the given symptom.
   */
  SettingsException explain(String symptom) {
    for (Path file : files) {
      String defect = Files.isDirectory(file) ? defectOfDirectory(file) : defectOfJar(file);
      if (defect != null) {
        return new SettingsException(SETTING + file + ": " + defect).retryable();
      }
    }
    // A directory may be an empty mount point, and a deployment may be about to replace a jar.
    SettingsException refusal = new SettingsException(symptom);
    return isGiven ? refusal.retryable() : refusal;
  }

  private static String defectOfDirectory(Path directory) {
    Path boot = directory.resolve("BOOT-INF");
    return Files.isDirectory(boot)
        ? "this is an unpacked Spring Boot fat jar. Use " + classPathIn(boot.toString())
        : null;
  }

  private static String defectOfJar(Path jar) {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (String root : List.of("BOOT-INF", "WEB-INF")) {
        if (zip.stream().anyMatch(entry -> entry.getName().startsWith(root + "/classes/"))) {
          return (root.equals("BOOT-INF") ? "this is a Spring Boot fat jar" : "this is a war file")
              + ", whose classes and libraries are nested under "
              + root
              + " and cannot be loaded from there. Unpack it with 'unzip "
              + jar
              + " -d app', then use "
              + classPathIn("app/" + root);
        }
      }
      return null;
    } catch (IOException e) {
      return "it cannot be opened as a jar (" + e.getMessage() + "); build or copy it again";
    }
  }

  private static String classPathIn(String root) {
    return "--jar '" + root + "/classes" + File.pathSeparator + root + "/lib/*'";
  }
}
