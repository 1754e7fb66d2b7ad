package io.hotpair.benchmarks.meter;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.List;
import java.util.Set;

/**
 * Loads one build and its libraries apart from every other, with {@link CallRewriter}'s counters.
 * An older build can so be counted without a change to its code.
 */
final class CountingLoader extends URLClassLoader {
  /** The types through which the caller talks to the meter. */
  private static final Set<String> SHARED =
      Set.of(Meter.class.getName(), Meter.Setup.class.getName(), Figure.class.getName());

  private static final List<String> COUNTED =
      List.of("io.hotpair.", "io.aeron.", "org.agrona.", "net.openhft.", "com.lmax.");

  private CountingLoader(URL[] urls) {
    super(urls, getPlatformClassLoader());
  }

  static Meter newMeter(List<Path> classPath, Meter.Setup setup) {
    ClassLoader loader =
        new CountingLoader(classPath.stream().map(CountingLoader::urlOf).toArray(URL[]::new));
    try {
      return loader
          .loadClass(OneThreadMeter.class.getName())
          .asSubclass(Meter.class)
          .getConstructor(Meter.Setup.class)
          .newInstance(setup);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("cannot start the cluster: " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new IllegalArgumentException("this build is too old for the meter: " + e, e);
    }
  }

  private static URL urlOf(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (SHARED.contains(name)) {
      return Meter.class.getClassLoader().loadClass(name);
    }
    // The meter is always this build's, and is not counted.
    boolean isMeter = name.startsWith(Meter.class.getPackageName());
    String resource = name.replace('.', '/') + ".class";
    URL file =
        isMeter ? Meter.class.getClassLoader().getResource(resource) : findResource(resource);
    if (file == null || COUNTED.stream().noneMatch(name::startsWith)) {
      return super.findClass(name);
    }
    try {
      return define(name, file.openConnection(), !isMeter);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** The libraries read their versions from their packages and jars. */
  private Class<?> define(String name, URLConnection file, boolean isCounted) throws IOException {
    String packageName = name.substring(0, name.lastIndexOf('.'));
    String path = file.getURL().toString();
    URL source =
        URI.create(path.substring(0, path.lastIndexOf(packageName.replace('.', '/') + '/')))
            .toURL();
    if (file instanceof JarURLConnection jar) {
      source = jar.getJarFileURL();
      if (getDefinedPackage(packageName) == null && jar.getManifest() != null) {
        definePackage(packageName, jar.getManifest(), source);
      }
    }
    try (InputStream in = file.getInputStream()) {
      byte[] code = isCounted ? CallRewriter.rewrite(in.readAllBytes()) : in.readAllBytes();
      return defineClass(name, code, 0, code.length, new CodeSource(source, (CodeSigner[]) null));
    }
  }
}
