package io.hotpair.kubernetes;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.ObjectMapper;

/** The root file system that the Containerfile describes. This host's /usr is the base image. */
record Image(Path root, List<String> entrypoint, List<String> environment) {
  static final Path JDK = Path.of(System.getProperty("java.home"));

  static Image build(Archive archive, Path root) throws IOException {
    Files.createDirectories(Path.of(root + JDK.toString()));
    String base =
        """
        mkdir -p usr proc sys dev etc
        for name in bin sbin lib lib64; do ln -s usr/$name $name; done
        cp -a /dev/null /dev/zero /dev/random /dev/urandom dev
        for name in /etc/java* /etc/ld.so.cache; do [ ! -e $name ] || cp -a $name etc; done
        echo 'hosts: files' >etc/nsswitch.conf
        """;
    Program.of("sh", "-ec", base).in(root).expect(0);
    List<String> entrypoint = new ArrayList<>();
    List<String> environment = new ArrayList<>(List.of("PATH=/usr/bin", "JAVA_HOME=" + JDK));
    for (String line : Files.readAllLines(archive.file("Containerfile"))) {
      String[] words = line.split(" ", -1);
      switch (words[0]) {
        case "COPY" -> {
          Path target = Path.of(root + words[2]);
          Files.createDirectories(target.getParent());
          Program.of("cp", "-r", archive.home().resolve(words[1]), target).expect(0);
        }
        case "ENV" -> environment.add(words[1]);
        case "ENTRYPOINT" ->
            new ObjectMapper().readTree(words[1]).forEach(word -> entrypoint.add(word.asString()));
        case "#", "FROM", "USER" -> {}
        default -> throw new AssertionError("this test does not carry out: " + line);
      }
    }
    return new Image(root, entrypoint, environment);
  }
}
