package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.HotpairTarget;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Runs the clients of another build, or of Aeron Cluster, in this process. Hotpair, Aeron and
 * Agrona come from the given jars, so the JIT compiler also treats them separately. The code that
 * drives the clients is this build's.
 */
final class BuildLoader extends URLClassLoader {
  private static final List<String> SHARED =
      Stream.of(
              Clients.class,
              PeerClients.class,
              PeerClients.Setup.class,
              DirectBuffer.class,
              MutableDirectBuffer.class,
              LoadTarget.class,
              LoadTarget.AnswerSink.class,
              Recipients.class,
              CommandException.class)
          .map(Class::getName)
          .toList();

  private static final List<String> OF_THIS_BUILD =
      List.of("io.hotpair.benchmarks.", HotpairTarget.class.getPackageName() + ".");
  private static final List<String> ISOLATED = List.of("io.hotpair.", "io.aeron.", "org.agrona.");

  BuildLoader(List<Path> jars) {
    super(
        jars.stream().map(BuildLoader::urlOf).toArray(URL[]::new),
        BuildLoader.class.getClassLoader());
  }

  private static URL urlOf(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException("every file has a URL", e);
    }
  }

  /** Returns the clients of the build with these jars. */
  static Clients clientsOf(List<Path> jars) {
    BuildLoader loader = new BuildLoader(jars);
    return new Clients() {
      @Override
      public LoadTarget connect(
          Map<String, String> settings, LoadTarget.AnswerSink sink, Recipients recipients) {
        return loader.connect(clients -> clients.connect(settings, sink, recipients));
      }

      @Override
      public LoadTarget connectPolled(
          Map<String, String> settings, int count, LoadTarget.AnswerSink sink) {
        return loader.connect(clients -> clients.connectPolled(settings, count, sink));
      }
    };
  }

  private LoadTarget connect(Function<Clients, LoadTarget> connector) {
    try {
      return connector.apply(create(HotpairClients.class, Clients.class));
    } catch (ReflectiveOperationException | LinkageError e) { // classes link at their first use
      throw new CommandException(
          "the other build's client cannot run here: " + e + ". Name a newer build", e);
    }
  }

  /** Returns an instance of this loader's copy of a class. */
  <T> T create(Class<? extends T> own, Class<T> shared) throws ReflectiveOperationException {
    return loadClass(own.getName()).asSubclass(shared).getConstructor().newInstance();
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (SHARED.contains(name) || ISOLATED.stream().noneMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    return OF_THIS_BUILD.stream().anyMatch(name::startsWith) ? copyOfOwn(name) : findClass(name);
  }

  private Class<?> copyOfOwn(String name) throws ClassNotFoundException {
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
