package io.hotpair.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiHasAccessModifier;
import japicmp.util.ModifierHelper;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the classes that programs may use, with japicmp. */
final class PublicApi {
  private static final Pattern PUBLIC =
      Pattern.compile(
          "io.hotpair.(kit.*|gateway.(SoupGateway|GatewayStatus).*"
              + "|transport.TransportException|journal.JournalException|engine.JvmOptions"
              + "|engine.(backup|client|config|events|pipeline|protocol|replay|replica|service"
              + "|session|simulation|watchdog)[.].*)");

  private PublicApi() {}

  /** Returns each change after which a program no longer compiles or links. */
  static List<String> breaks(Release old, Release current) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiClass> classes =
        new JarArchiveComparator(options)
            .compare(archives(old), archives(current)).stream()
                .filter(each -> PUBLIC.matcher(each.getFullyQualifiedName()).matches())
                .toList();
    assertTrue(classes.size() > 50, classes::toString);
    return classes.stream().flatMap(PublicApi::breaks).toList();
  }

  private static List<JApiCmpArchive> archives(Release release) {
    return release.jars().stream().map(jar -> new JApiCmpArchive(jar.toFile(), "")).toList();
  }

  private static Stream<String> breaks(JApiClass type) {
    List<JApiCompatibility> parts = new ArrayList<>(List.of(type, type.getSuperclass()));
    parts.addAll(type.getInterfaces());
    parts.addAll(type.getConstructors());
    parts.addAll(type.getMethods());
    parts.addAll(type.getFields());
    return parts.stream()
        .filter(part -> isVisible(type) && isVisible(part) && isBroken(part))
        .map(part -> type.getFullyQualifiedName() + ": " + part);
  }

  private static boolean isVisible(JApiCompatibility part) {
    return !(part instanceof JApiHasAccessModifier member)
        || ModifierHelper.matchesModifierLevel(member, AccessModifier.PROTECTED);
  }

  private static boolean isBroken(JApiCompatibility part) {
    return part.getCompatibilityChanges().stream()
        .anyMatch(change -> !change.isBinaryCompatible() || !change.isSourceCompatible());
  }
}
