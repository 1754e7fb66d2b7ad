package io.hotpair.engine.lab.check;

import io.hotpair.engine.lab.harness.JavaCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An environmental factor that may differ between two nodes, and must not affect a service's
 * results.
 *
 * @param advice the likely cause if this variation changes the results
 * @param jvmOptions JVM options that override those of the first run
 * @param javaHome the JDK to use
 */
record Variation(
    String name, String advice, List<String> jvmOptions, Path javaHome, Trial.Begin begin) {
  /** Repeats the first run without any change. */
  static final Variation AGAIN =
      of("the same again", "a clock, a random source, other threads, the process id");

  /** Runs the queries, which no other run does. */
  static final Variation QUERIES =
      of(
          "with the queries",
          "an onQuery that changes a field or a timer, or publishes an output",
          Trial.Begin.WITH_QUERIES);

  /** Runs truncated operations. Its results are compared with no other run. */
  static final Variation SHORT = of("operations that are too short", "");

  /**
   * The baseline run, with which all other runs are compared. In this run, all objects have the
   * same identity hash code. A dependency on identity hash codes therefore shows only in the run
   * that varies those codes. The time zone is UTC-12, so that the local date always differs from
   * the date in the run that varies the time zone.
   */
  static final Variation FIRST =
      of(
          "first run",
          "",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=2",
          "-XX:ActiveProcessorCount=8",
          "-XX:TieredStopAtLevel=1",
          "-Duser.timezone=Etc/GMT+12",
          "-Duser.language=en",
          "-Duser.country=US",
          "-Dfile.encoding=UTF-8");

  /** Returns all variations to test on this machine. */
  static List<Variation> all(Optional<Path> otherJava) {
    List<Variation> all = new ArrayList<>();
    all.add(AGAIN);
    all.add(
        of(
            "other identity hash codes",
            "the iteration order of a hash set or map whose keys use the identity hash code,"
                + " including enums",
            "-XX:hashCode=5"));
    all.add(
        of(
            "another order of Set.of and Map.of",
            "iteration over a Set.of, Map.of, copyOf or toUnmodifiableSet, whose order differs in"
                + " each JVM: use a List or a TreeMap, or sort first",
            CollectionOrder.REVERSED));
    all.add(of("another time zone", "the default time zone", "-Duser.timezone=Pacific/Kiritimati"));
    all.add(
        of(
            "another locale",
            "the default locale, as in String.format or toUpperCase",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Duser.language.format=ar",
            "-Duser.country.format=EG"));
    all.add(
        of(
            "another charset",
            "the default charset, as in getBytes()",
            "-Dfile.encoding=ISO-8859-1"));
    all.add(
        of(
            "one core instead of eight",
            "dependence on the number of cores, as in parallel streams",
            "-XX:ActiveProcessorCount=1"));
    otherJava.ifPresent(home ->
        all.add(
            new Variation(
                "JDK " + home,
                "behavior that differs between Java releases",
                List.of(),
                home,
                Trial.Begin.FIRST)));
    all.add(
        of(
            "a second instance in one process",
            "a static field that keeps state",
            Trial.Begin.SECOND_INSTANCE));
    all.add(
        of(
            "from a snapshot half way",
            "state that writeSnapshot leaves out, or readSnapshot does not restore",
            Trial.Begin.SNAPSHOT));
    return all;
  }

  /** Changes all JVM options at once, for a run that switches the service version. */
  static Variation ofUpgrade() {
    return new Variation(
        "  in another environment",
        "a clock, an iteration order, a static field or a default of the JVM, in onRulesVersion or in the old version's code",
        all(Optional.empty()).stream().flatMap(each -> each.jvmOptions().stream()).toList(),
        JavaCommand.JAVA_HOME,
        Trial.Begin.SECOND_INSTANCE);
  }

  /** Restores a snapshot that was taken next to the switch of the service version. */
  static Variation ofSnapshotAt(Trial.Upgrade upgrade) {
    return upgrade.isBeforeSnapshot()
        ? of(
            "  from a snapshot after the switch",
            "state that onRulesVersion creates and the snapshot leaves out, or a migration that runs twice",
            Trial.Begin.SNAPSHOT)
        : of(
            "  from a snapshot before the switch",
            "state that the old version's snapshot leaves out, or that readSnapshot reads in the new format",
            Trial.Begin.SNAPSHOT);
  }

  private static Variation of(String name, String advice, Trial.Begin begin) {
    return new Variation(name, advice, List.of(), JavaCommand.JAVA_HOME, begin);
  }

  private static Variation of(String name, String advice, String... jvmOptions) {
    return new Variation(
        name, advice, List.of(jvmOptions), JavaCommand.JAVA_HOME, Trial.Begin.FIRST);
  }
}
