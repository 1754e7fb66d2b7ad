package io.hotpair.engine.process;

import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Loads a user's service, preferring the user's jars to Hotpair's class path. With Java's usual
 * parent-first order, a build that is installed on that class path would silently replace the build
 * that the user named.
 */
final class ServiceJarLoader extends URLClassLoader {
  private static final String API = ReplicatedService.class.getPackageName() + ".";
  private static final String PROVIDERS = "META-INF/services/";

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

  static {
    registerAsParallelCapable();
  }

  ServiceJarLoader(URL[] jars, ClassLoader parent) {
    super(jars, parent);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (SHARED.stream().anyMatch(name::startsWith)) {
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
      return isOwn ? findClass(name) : super.loadClass(name, resolve);
    }
  }

  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own != null ? own : super.getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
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
