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

/**
 * Runs another build's clients in this process. Hotpair and Aeron come from that build's jars, so
 * the JIT compiler also treats them separately. The code that drives the clients is this build's.
 */
final class BuildLoader extends URLClassLoader {
  private static final List<String> SHARED =
      Stream.of(
              Clients.class,
              LoadTarget.class,
              LoadTarget.AnswerSink.class,
              Recipients.class,
              CommandException.class)
          .map(Class::getName)
          .toList();

  private static final List<String> OF_THIS_BUILD =
      List.of("io.hotpair.benchmarks.", HotpairTarget.class.getPackageName() + ".");
  private static final List<String> ISOLATED = List.of("io.hotpair.", "io.aeron.");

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
      Class<?> clients = loadClass(HotpairClients.class.getName());
      return connector.apply(clients.asSubclass(Clients.class).getConstructor().newInstance());
    } catch (ReflectiveOperationException | LinkageError e) { // classes link at their first use
      throw new CommandException(
          "the other build's client cannot run here: " + e + ". Name a newer build", e);
    }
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
