package io.hotpair.engine.process.loading;

import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Loads a user's service, preferring the user's jars to Hotpair's class path. With Java's usual
 * parent-first order, a build that is installed on that class path would silently replace the build
 * that the user named.
 *
 * <p>SLF4J looks for a backend only in its own class loader. The service therefore gets its own
 * copy of the classes that hold the backend, which also keeps Chronicle's many log lines out of the
 * service's log. SLF4J's interfaces stay shared, because a service may pass a logger to Chronicle.
 */
final class ServiceJarLoader extends URLClassLoader {
  private static final String API = ReplicatedService.class.getPackageName() + ".";
  private static final String PROVIDERS = "META-INF/services/";
  private static final Pattern LOG_HOLDERS =
      Pattern.compile("org\\.slf4j\\.(LoggerFactory|MarkerFactory|MDC)(\\$.*)?");
  private static final String LOG_PROVIDERS = PROVIDERS + SLF4JServiceProvider.class.getName();

  /** The class that every backend for SLF4J 1.7 has. */
  private static final String OLD_LOG_BINDER = "org/slf4j/impl/StaticLoggerBinder.class";

  /** Where the SLF4J backend of the service comes from. */
  private enum LogBackend {
    USERS_JARS,
    CLASS_PATH,
    STANDARD_ERROR
  }

  /**
   * The packages that are loaded from Hotpair's class path in preference to the user's jars. The
   * service API and Agrona are listed because their types are passed between Hotpair and the
   * service. The other packages contain native or process-wide state, so they must be loaded only
   * once.
   */
  private static final List<String> SHARED =
      List.of(
          API,
          "org.agrona.",
          "io.aeron.",
          "net.openhft.",
          "com.sun.jna.",
          "jnr.",
          "com.kenai.jffi.",
          "org.slf4j.");

  private final LogBackend log;

  static {
    registerAsParallelCapable();
  }

  ServiceJarLoader(URL[] jars, ClassLoader parent) {
    super(StackTraces.USER_LOADER, jars, parent);
    if (findResource(LOG_PROVIDERS) != null || findResource(OLD_LOG_BINDER) != null) {
      log = LogBackend.USERS_JARS;
    } else if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
      log = LogBackend.STANDARD_ERROR;
    } else {
      log = LogBackend.CLASS_PATH;
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    boolean isLogging = LOG_HOLDERS.matcher(name).matches();
    if (isLogging ? log == LogBackend.CLASS_PATH : SHARED.stream().anyMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      String file = name.replace('.', '/') + ".class";
      boolean isOwn =
          findResource(file) != null && getPlatformClassLoader().getResource(file) == null;
      // The user's jars may have an SLF4J that is too old for the default backend.
      if (isLogging && (!isOwn || log == LogBackend.STANDARD_ERROR)) {
        return copy(name, file);
      }
      return isOwn ? findClass(name) : super.loadClass(name, resolve);
    }
  }

  /** Defines a class of Hotpair's class path again, or else loads it from the user's jars. */
  private Class<?> copy(String name, String file) throws ClassNotFoundException {
    try (InputStream in = getParent().getResourceAsStream(file)) {
      if (in == null) {
        return findClass(name);
      }
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own != null ? own : super.getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    if (name.equals(LOG_PROVIDERS) && log != LogBackend.CLASS_PATH) {
      return log == LogBackend.USERS_JARS
          ? findResources(name)
          : Collections.enumeration(
              List.of(StandardErrorLog.class.getResource("default-log-provider")));
    }
    List<URL> found = Collections.list(findResources(name));
    // A service or generator declared in the user's jars replaces that of an installed build.
    if (found.isEmpty() || !name.startsWith(PROVIDERS + API)) {
      found.addAll(Collections.list(getParent().getResources(name)));
    }
    return Collections.enumeration(found);
  }

  /** Returns whether the user's jars declare a provider of the given type. */
  boolean declares(Class<?> type) {
    return findResource(PROVIDERS + type.getName()) != null;
  }
}
