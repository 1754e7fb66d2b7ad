package io.hotpair.kubernetes;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The unpacked archive, in which a user follows the manual's page on Kubernetes. */
record Archive(Path home) {
  static Archive unpack(Path directory) throws IOException {
    Path file =
        TestFiles.list(TestFiles.HOME.resolve("engine/dist/target"))
            .filter(each -> each.toString().endsWith(".tar.gz"))
            .findFirst()
            .orElseThrow();
    Path home = Files.createDirectory(directory.resolve("archive"));
    Program.of("tar", "-xzf", file, "--strip-components=1", "-C", home).expect(0);
    return new Archive(home);
  }

  Path file(String name) {
    return home.resolve("docs/kubernetes").resolve(name);
  }

  /** Returns the page's commands that begin with a prefix. */
  List<String> commands(String prefix) {
    return TestFiles.text(home.resolve("docs/operate/kubernetes.md"))
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith(prefix))
        .toList();
  }

  /** Returns the blocks of commands between a heading of the page and the next heading. */
  List<String> blocks(String heading) {
    String page = TestFiles.text(home.resolve("docs/operate/kubernetes.md"));
    String section = page.split("# " + heading + "\n", -1)[1].split("\n#", -1)[0];
    return Stream.of(section.split("\n\n", -1)).filter(text -> text.startsWith("    ")).toList();
  }

  /** Creates the key and the password file as the page does, and returns the password. */
  String createSecrets() {
    Program.of("sh", "-c", commands("./hotpair key ").get(0)).in(home).expect(0);
    return Program.of("sh", "-c", commands("./hotpair gateway ").get(0)).in(home).expect(0).strip();
  }

  /** Returns an object of the manifests, by a name such as {@code statefulset/hotpair-node}. */
  JsonNode object(String name) throws IOException {
    for (Path file : TestFiles.list(file("")).toList()) {
      if (file.toString().endsWith(".yaml")) {
        MappingIterator<JsonNode> objects =
            new YAMLMapper().readerFor(JsonNode.class).readValues(Files.readString(file));
        for (JsonNode each : objects.readAll()) {
          if (name.equalsIgnoreCase(each.get("kind").asString() + "/" + nameOf(each))) {
            return each;
          }
        }
      }
    }
    throw new AssertionError("the manifests lack " + name);
  }

  static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asString();
  }
}
