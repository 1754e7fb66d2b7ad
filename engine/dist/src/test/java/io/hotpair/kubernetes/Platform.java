package io.hotpair.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** What all pods share. The caller closes the network. */
record Platform(Path directory, Archive archive, Image image, PodNetwork network, String password) {
  /** Takes the page's installation steps that need no kubectl. */
  static Platform install(Path directory) throws IOException {
    assumeTrue(Program.succeeds("unshare", "-nm", "ip", "link"), "needs root and iproute2");
    assumeTrue(Program.succeeds("curl", "--version"), "needs curl");
    assumeTrue(Program.succeeds("/usr/bin/python3", "-V"), "needs /usr/bin/python3");
    Archive archive = Archive.unpack(directory);
    String password = archive.createSecrets();
    addService(archive);
    Image image = Image.build(archive, directory.resolve("image"));
    PodNetwork network = new PodNetwork(image.root().resolve("etc/hosts"));
    return new Platform(directory, archive, image, network, password);
  }

  private static void addService(Archive archive) throws IOException {
    Path jars = Files.createDirectory(archive.home().resolve("service"));
    String file = CountingService.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(jars.resolve("my.jar")));
        InputStream bytes = CountingService.class.getResourceAsStream("/" + file)) {
      jar.putNextEntry(new JarEntry(file));
      bytes.transferTo(jar);
    }
    Program.of("cp", archive.home().resolve("docs/gateway/hotpair_client.py"), jars).expect(0);
    Path settings = archive.file("cluster.yaml");
    Files.writeString(
        settings,
        Files.readString(settings)
            .replace("#hotpair.", "hotpair.")
            .replace("my.Engine", CountingService.class.getName())
            .replaceAll("(patience.floor.us =) \\d+", "$1 " + TestTimeouts.FAILURE_DETECTION_US));
  }
}
