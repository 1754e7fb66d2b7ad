package io.hotpair.benchmarks.remote;

import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A laptop and four hosts with a real sshd. Each has its own network, files, process ids and
 * monotonic clock. Only the laptop's user can log in to the hosts.
 */
final class SshHosts implements AutoCloseable {
  static final String LAPTOP = "laptop";
  static final List<String> HOSTS = List.of("a", "b", "c", "d");

  /** The directory with the archive and the keys, as all machines see it. */
  static final String SHARED = "/run/shared/";

  private static final String USER = "60999";
  private static final List<String> WRITABLE = List.of("home/trader", "tmp", "var/tmp", "dev/shm");

  final NetworkLab lab;
  final String hotpair;
  private final Path directory;
  private final Path shared;
  private final Map<String, Process> machines = new LinkedHashMap<>();

  static boolean isPossible() {
    return Files.exists(Path.of("/usr/sbin/sshd"))
        && Program.succeeds("unshare", "--time", "--pid", "--fork", "true")
        && NetworkLab.whyUnavailable().isEmpty();
  }

  SshHosts(Path directory) throws IOException {
    this.directory = directory;
    shared = Files.createDirectory(directory.resolve("shared"));
    hotpair = SHARED + BenchmarksArchive.unpackInto(shared).getFileName() + "/hotpair";
    List<String> all = Stream.concat(HOSTS.stream(), Stream.of(LAPTOP)).toList();
    lab = NetworkLab.create(all, 1);
    try {
      configure();
      for (String name : all) {
        start(name);
      }
    } catch (IOException | RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  private void configure() throws IOException {
    for (String key : List.of("host-key", "user-key")) {
      Program.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", shared.resolve(key))
          .expect(0);
    }
    Program.of("chown", USER, shared.resolve("user-key")).expect(0);
    share(
        "sshd_config",
        """
        HostKey /run/shared/host-key
        AuthorizedKeysFile /run/shared/user-key.pub
        AllowUsers trader
        StrictModes no
        PidFile none
        """);
    share("known_hosts", "* " + Files.readString(shared.resolve("host-key.pub")));
    StringBuilder config =
        new StringBuilder(
            """
            IdentityFile /run/shared/user-key
            UserKnownHostsFile /run/shared/known_hosts
            BatchMode yes
            ControlMaster auto
            ControlPath /tmp/master-%h
            ControlPersist 10m
            """);
    HOSTS.forEach(host -> config.append("Host " + host + "\nHostName " + lab.address(host) + "\n"));
    config.append("Host refusing\nPort 23\nHostName " + lab.address("a") + "\n");
    share("ssh_config", config.toString());
    try (InputStream script = SshHosts.class.getResourceAsStream("host.sh")) {
      Files.copy(script, directory.resolve("host.sh"));
    }
  }

  /** Writes a file that all machines can read, and returns its path there. */
  String share(String name, String text) throws IOException {
    Files.writeString(shared.resolve(name), text);
    return SHARED + name;
  }

  private void start(String name) throws IOException {
    Path home = Files.createDirectory(home(name));
    Files.writeString(home.resolve(".bashrc"), "printf 'A login script that talks. '\n");
    Program.of("chown", USER, home).expect(0);
    Path log = directory.resolve(name + ".log");
    machines.put(
        name,
        Program.of(
                lab.prefix(name),
                "unshare",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "--time",
                "--monotonic",
                100_000 * (HOSTS.size() - machines.size()),
                "sh",
                directory.resolve("host.sh"),
                home,
                shared,
                USER)
            .start(log));
    Await.PROCESSES.until(
        () -> "sshd: " + TestFiles.text(log), () -> TestFiles.text(log).contains("listening"));
  }

  Path home(String name) {
    return directory.resolve(name);
  }

  private ProcessHandle sshd(String name) {
    return machines.get(name).children().findAny().orElseThrow();
  }

  Program asRoot(String name, Object... command) {
    return Program.of("nsenter", "--all", "--target", sshd(name).pid(), command);
  }

  /** Returns a command of the ordinary user, in a process group of its own as under a shell. */
  Program asUser(String name, Object... command) {
    return Program.of(
        "nsenter",
        "--all",
        "--target",
        sshd(name).pid(),
        "--setuid",
        USER,
        "--setgid",
        USER,
        "env",
        "--default-signal",
        "--chdir=/home/trader",
        "HOME=/home/trader",
        "setsid",
        command);
  }

  /** Returns the /proc/PID/stat of each process in a machine, apart from sshd's own. */
  List<String> processes(String name) {
    return TestFiles.list(root(name).resolve("proc"))
        .filter(process -> process.getFileName().toString().matches("[0-9]+"))
        .flatMap(SshHosts::statOf)
        .filter(stat -> !stat.contains("(sshd"))
        .toList();
  }

  private static Stream<String> statOf(Path process) {
    try {
      return Stream.of(Files.readString(process.resolve("stat")));
    } catch (IOException exited) {
      return Stream.empty();
    }
  }

  /** Returns the names in all directories of a machine that the user can write. */
  List<String> files(String name) {
    return WRITABLE.stream()
        .flatMap(place ->
            TestFiles.list(root(name).resolve(place)).map(file -> place + "/" + file.getFileName()))
        .sorted()
        .toList();
  }

  private Path root(String name) {
    return Path.of("/proc/" + sshd(name).pid() + "/root");
  }

  /** The end of a machine's first process ends all its others. */
  @Override
  public void close() {
    machines.values().forEach(machine -> machine.destroyForcibly().onExit().join());
    lab.close();
  }
}
