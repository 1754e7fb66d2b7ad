package io.hotpair.positions;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A PostgreSQL server of the test's own, in a temporary directory and on loopback. */
final class Postgres implements AutoCloseable {
  static final String USER = "positions";

  private static final Path INSTALLATIONS = Path.of("/usr/lib/postgresql");

  /** PostgreSQL refuses to run as root. */
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path bin;
  private final Path data;
  private final Path log;
  private final int port;
  private ChildProcess server;

  /** The programs of a server that Debian's packages have installed. */
  static Optional<Path> find() {
    if (!Files.isDirectory(INSTALLATIONS)) {
      return Optional.empty();
    }
    return TestFiles.list(INSTALLATIONS)
        .map(version -> version.resolve("bin"))
        .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
        .max(Comparator.naturalOrder());
  }

  /** Creates the database, but does not start the server. */
  Postgres(Path bin, Path directory, int port) throws IOException {
    this.bin = bin;
    this.port = port;
    data = Files.createDirectory(directory.resolve("postgres"));
    log = directory.resolve("postgres.out");
    if (IS_ROOT) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
      Files.setOwner(
          data,
          data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }
    Program.of(asOwner("initdb", "--username", USER, "--auth=trust", "--no-locale", "--no-sync"))
        .expect(0);
  }

  private List<String> asOwner(String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of("env", "--chdir=" + data));
    if (IS_ROOT) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    command.addAll(List.of(bin.resolve(program).toString(), "-D", data.toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Starts the server, and waits until it has recovered. */
  void start() throws Exception {
    Application.WAIT.until(
        () -> "PostgreSQL to start:\n" + Files.readString(log),
        () -> {
          // After a kill, a new server exits until the old one's last process has gone.
          if (server == null || !server.isAlive()) {
            List<String> command =
                asOwner("postgres", "-h", "127.0.0.1", "-p", Integer.toString(port), "-k", "");
            server = ChildProcess.start("postgres", command, log);
          }
          return Program.succeeds(psql("select 1"));
        });
  }

  /** Sends SIGKILL to the server and to all its processes, as if its host had died. */
  void kill() throws InterruptedException {
    List<ProcessHandle> children =
        ProcessHandle.of(server.pid()).orElseThrow().descendants().toList();
    server.kill();
    children.forEach(ProcessHandle::destroyForcibly);
    server.awaitEnd(Long.MAX_VALUE);
  }

  String jdbcUrl() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
  }

  /** Returns one line for each row, with spaces between the columns. */
  List<String> query(String sql) {
    return Program.of(psql(sql)).expect(0).lines().toList();
  }

  private List<String> psql(String sql) {
    String database = "host=127.0.0.1 port=" + port + " dbname=postgres user=" + USER;
    return List.of(bin.resolve("psql").toString(), "-XAt", "-F", " ", "-c", sql, database);
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
  }
}
