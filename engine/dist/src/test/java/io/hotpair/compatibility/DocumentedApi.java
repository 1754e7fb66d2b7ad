package io.hotpair.compatibility;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The classes and members that a release's manual and examples show. */
final class DocumentedApi {
  private static final Pattern PUBLIC =
      Pattern.compile(
          "io/hotpair/(kit/.*|gateway/\\w+|transport/TransportException|journal/JournalException"
              + "|engine/JvmOptions|engine/(backup|client|config|events|pipeline|protocol|replay"
              + "|replica|service|session|simulation|watchdog)/.*)");
  private static final Pattern CODE = Pattern.compile("(?s)```java.*?```|`[^`\n]+`");
  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final String CONSTRUCTOR = "<init>";

  private final Map<String, ClassModel> classes = new HashMap<>();

  /** A field, method or constructor, as a compiled program links to it. */
  private record Member(String name, String descriptor, boolean isStatic) {}

  private DocumentedApi(Release release) throws IOException {
    for (Path jar : release.jars()) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        for (ZipEntry entry : zip.stream().filter(it -> it.getName().endsWith(".class")).toList()) {
          try (InputStream bytes = zip.getInputStream(entry)) {
            ClassModel type = ClassFile.of().parse(bytes.readAllBytes());
            classes.put(type.thisClass().asInternalName(), type);
          }
        }
      }
    }
  }

  /**
   * Returns the documented names with which a program no longer links, as {@code Class} or {@code
   * Class.member}. That includes a new method that a program's implementation would lack.
   */
  static Set<String> broken(Release old, Release current) throws IOException {
    DocumentedApi before = new DocumentedApi(old);
    DocumentedApi after = new DocumentedApi(current);
    Set<String> words = wordsInCode(old.checkout());
    Set<String> broken = new TreeSet<>();
    List<String> shown =
        before.classes.keySet().stream()
            .filter(type -> PUBLIC.matcher(type).matches() && before.isPublic(type))
            .filter(type -> words.contains(simpleName(type)))
            .toList();
    if (!shown.contains("io/hotpair/engine/service/ReplicatedService")) {
      throw new AssertionError("The release's manual shows only " + shown);
    }
    for (String type : shown) {
      if (!after.isPublic(type)) {
        broken.add(simpleName(type));
        continue;
      }
      Set<Member> had = before.members(type).collect(Collectors.toSet());
      Set<Member> has = after.members(type).collect(Collectors.toSet());
      Stream.concat(
              had.stream()
                  .filter(it -> words.contains(it.name()) || it.name().equals(CONSTRUCTOR))
                  .filter(it -> !has.contains(it)),
              after.abstractMethods(type).filter(it -> !had.contains(it)))
          .forEach(member -> broken.add(simpleName(type) + "." + member.name()));
    }
    return broken;
  }

  private static Set<String> wordsInCode(Path checkout) throws IOException {
    Path docs = checkout.resolve("docs");
    try (Stream<Path> files = Files.walk(docs)) {
      return Stream.concat(files, Stream.of(checkout.resolve("README.md")))
          .filter(file -> !file.startsWith(docs.resolve("internals")))
          .flatMap(DocumentedApi::codeIn)
          .flatMap(code -> WORD.matcher(code).results().map(MatchResult::group))
          .collect(Collectors.toSet());
    }
  }

  private static Stream<String> codeIn(Path file) {
    if (file.toString().endsWith(".md")) {
      return CODE.matcher(TestFiles.text(file)).results().map(MatchResult::group);
    }
    return file.toString().endsWith(".java") ? Stream.of(TestFiles.text(file)) : Stream.empty();
  }

  private static String simpleName(String type) {
    return type.replaceAll(".*[/$]", "");
  }

  private boolean isPublic(String type) {
    return classes.containsKey(type) && classes.get(type).flags().has(AccessFlag.PUBLIC);
  }

  /** Returns the type and those of its supertypes that are Hotpair's. */
  private Stream<ClassModel> withSupertypes(String type) {
    ClassModel model = classes.get(type);
    return model == null
        ? Stream.empty()
        : Stream.concat(
            Stream.of(model),
            Stream.concat(model.superclass().stream(), model.interfaces().stream())
                .map(ClassEntry::asInternalName)
                .flatMap(this::withSupertypes));
  }

  private Stream<Member> members(String type) {
    return withSupertypes(type).flatMap(each -> declared(each, AccessFlag.PUBLIC));
  }

  private Stream<Member> abstractMethods(String type) {
    return declared(classes.get(type), AccessFlag.ABSTRACT);
  }

  private static Stream<Member> declared(ClassModel type, AccessFlag flag) {
    return Stream.concat(
        type.methods().stream()
            .filter(it -> it.flags().has(flag))
            .map(it -> member(it.methodName(), it.methodType(), it.flags())),
        type.fields().stream()
            .filter(it -> it.flags().flags().contains(flag))
            .map(it -> member(it.fieldName(), it.fieldType(), it.flags())));
  }

  private static Member member(CharSequence name, CharSequence descriptor, AccessFlags flags) {
    return new Member(name.toString(), descriptor.toString(), flags.has(AccessFlag.STATIC));
  }
}
