package io.hotpair.transport.driver;

import io.hotpair.transport.TransportException;
import java.security.CodeSource;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A library whose version an application's dependency management can override.
 *
 * @param builtWith the version in Hotpair's POM.
 * @param className a class that every version of the library has.
 */
public record Library(String group, String artifact, String builtWith, String className) {
  /** Returns whether a class has a public method. This works in a fat jar too. */
  public static boolean has(String className, String method, Class<?>... parameters) {
    try {
      return load(className).getMethod(method, parameters) != null;
    } catch (ReflectiveOperationException | LinkageError e) {
      return false;
    }
  }

  private static Class<?> load(String className) throws ClassNotFoundException {
    return Class.forName(className, false, Library.class.getClassLoader());
  }

  /**
   * Returns the exception for libraries that this process cannot run with.
   *
   * @param needed what Hotpair needs instead.
   * @param cause the error that the libraries have caused, or null.
   */
  public static TransportException refusal(List<Library> found, String needed, Throwable cause) {
    return new TransportException(
        "Hotpair cannot start with "
            + found.stream().map(Library::describe).collect(Collectors.joining(", "))
            + ". It needs "
            + needed
            + ". Pin "
            + found.stream().map(Library::coordinates).collect(Collectors.joining(", "))
            + " in your build.",
        cause);
  }

  /**
   * Returns the version from a class such as Aeron's AeronVersion, or else from the jar's name, or
   * else null. The manifest is of no use, because in a fat jar it describes the application.
   */
  public String version() {
    try {
      // Uses reflection, because the compiler would inline the constant of the build's version.
      return String.valueOf(load(className + "Version").getField("VERSION").get(null));
    } catch (ReflectiveOperationException | LinkageError e) {
      Matcher name = Pattern.compile("/" + artifact + "-(\\d[^/]*)\\.jar").matcher(location());
      return name.find() ? name.group(1) : null;
    }
  }

  private String location() {
    try {
      CodeSource source = load(className).getProtectionDomain().getCodeSource();
      return source == null ? "in an unknown jar" : "in " + source.getLocation();
    } catch (ClassNotFoundException | LinkageError e) {
      return "not loadable: " + e;
    }
  }

  private String describe() {
    String version = version();
    return "%s %s (%s)"
        .formatted(artifact, version == null ? "of an unknown version" : version, location());
  }

  private String coordinates() {
    return group + ":" + artifact + ":" + builtWith;
  }
}
