package io.hotpair.benchmarks.system;

import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The class path of Aeron Cluster, which needs the Aeron and Agrona of its own release. Its jars
 * are in a directory beside the benchmarks' classes.
 */
public final class PeerLibraries {
  public static final String DIRECTORY = "aeron-cluster";

  /**
   * One loader serves all runs, so that the client stays compiled between them, as Hotpair's does.
   */
  private static final class Loaded {
    static final PeerClients CLIENTS = load();

    private static PeerClients load() {
      try {
        return new BuildLoader(classPath()).create(AeronClusterClients.class, PeerClients.class);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("the benchmarks' own classes are incomplete", e);
      }
    }
  }

  private PeerLibraries() {}

  /**
   * Returns the jars. Their paths are relative if this process's class path is, and are then valid
   * on the other hosts of a comparison too.
   */
  public static List<Path> jars() {
    return Builds.own().stream()
        .map(entry -> entry.resolveSibling(DIRECTORY))
        .filter(Files::isDirectory)
        .findFirst()
        .map(Builds::jarsIn)
        .orElseThrow(() ->
            new CommandException(
                "the directory lib/"
                    + DIRECTORY
                    + " is missing. Unpack the whole archive of the benchmarks"));
  }

  /** Returns a class path on which these jars hide Hotpair's Aeron and Agrona. */
  static List<Path> classPath() {
    return Stream.concat(jars().stream(), Builds.own().stream()).toList();
  }

  /** Returns the clients, which run in this process with {@link #classPath}. */
  static PeerClients clients() {
    var _ = jars(); // a class's initializer would hide the message
    return Loaded.CLIENTS;
  }
}
