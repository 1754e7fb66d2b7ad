package io.hotpair.engine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.hotpair", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final DescribedPredicate<JavaClass> GENERATED =
      JavaClass.Predicates.resideInAPackage("..sbe..");

  /** Internal types may change at any time, so the public API must not expose them. */
  @ArchTest
  static final ArchRule usersShouldMeetNoInternals =
      classes()
          .that()
          .resideInAnyPackage(
              "io.hotpair.engine",
              "io.hotpair.engine.backup",
              "io.hotpair.engine.client",
              "io.hotpair.engine.config",
              "io.hotpair.engine.events",
              "io.hotpair.engine.pipeline",
              "io.hotpair.engine.protocol..",
              "io.hotpair.engine.replay",
              "io.hotpair.engine.replica",
              "io.hotpair.engine.service",
              "io.hotpair.engine.session",
              "io.hotpair.engine.watchdog",
              "io.hotpair.kit")
          .should(new ShowOnlyUserTypes());

  @ArchTest
  static final ArchRule productionShouldNotKnowTheSimulator =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.hotpair.engine.simulation..", "io.hotpair.engine.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.hotpair.engine.simulation..");

  @ArchTest
  static final ArchRule simulatorShouldReadNoFilesAndUseNoNetwork =
      noClasses()
          .that()
          .resideInAPackage("io.hotpair.engine.simulation")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "java.io", "java.nio.file..", "java.net..", "io.aeron..", "net.openhft..");

  @ArchTest
  static final ArchRule protocolShouldBePlainCode =
      classes()
          .that()
          .resideInAnyPackage(
              "io.hotpair.engine.protocol..", "io.hotpair.engine.internal.protocol..")
          .should()
          .onlyDependOnClassesThat(
              JavaClass.Predicates.resideInAnyPackage(
                      "io.hotpair.engine.protocol..",
                      "io.hotpair.engine.internal.protocol..",
                      "java.lang..",
                      "java.util",
                      "java.util.function",
                      "java.util.stream",
                      "org.agrona.collections",
                      "org.HdrHistogram")
                  .or(DescribedPredicate.describe("EpochTable", ProtocolFreedom::isEpochTable)));

  @ArchTest
  static final ArchRule protocolShouldUseNoClockThreadOrRandomness =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.hotpair.engine.protocol..", "io.hotpair.engine.internal.protocol..")
          .should()
          .callMethodWhere(
              DescribedPredicate.describe(
                  "reads a clock", call -> ProtocolFreedom.isClock(call.getTarget().getFullName())))
          .orShould()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.lang.Thread")
          .orShould()
          .dependOnClassesThat()
          .haveSimpleNameEndingWith("Random");

  @ArchTest
  static final ArchRule serviceContractShouldDependOnNothingOfHotpair =
      noClasses()
          .that()
          .resideInAPackage("io.hotpair.engine.service..")
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.resideInAPackage("io.hotpair..")
                  .and(
                      DescribedPredicate.not(
                          JavaClass.Predicates.resideInAPackage("io.hotpair.engine.service.."))));

  @ArchTest
  static final ArchRule pipelineShouldKnowNeitherAeronNorChronicle =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.hotpair.engine.pipeline..",
              "io.hotpair.engine.internal.node..",
              "io.hotpair.engine.internal.catchup..",
              "io.hotpair.engine.internal.query..",
              "io.hotpair.engine.internal.link..",
              "io.hotpair.engine.internal.session..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.aeron..", "net.openhft..", "io.hotpair.transport..");

  /** This rule lets the simulator run the production node code. */
  @ArchTest
  static final ArchRule nodeShouldUseNoClockThreadFileOrRandomness =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.hotpair.engine.internal.node..",
              "io.hotpair.engine.internal.catchup..",
              "io.hotpair.engine.internal.query..",
              "io.hotpair.engine.internal.link..")
          .should()
          .callMethodWhere(
              DescribedPredicate.describe(
                  "reads a clock", call -> ProtocolFreedom.isClock(call.getTarget().getFullName())))
          .orShould()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.lang.Thread")
          .orShould()
          .dependOnClassesThat()
          .resideInAnyPackage("java.io..", "java.nio.file..", "java.time..")
          .orShould()
          .dependOnClassesThat()
          .haveSimpleNameEndingWith("Random");

  @ArchTest
  static final ArchRule journalShouldNotKnowTransport =
      noClasses()
          .that()
          .resideInAPackage("io.hotpair.journal..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.aeron..", "io.hotpair.transport..", "io.hotpair.engine..");

  @ArchTest
  static final ArchRule transportShouldNotKnowJournal =
      noClasses()
          .that()
          .resideInAPackage("io.hotpair.transport..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("net.openhft..", "io.hotpair.journal..", "io.hotpair.engine..");

  @ArchTest
  static final ArchRule packagesShouldHaveNoCycles =
      slices().matching("io.hotpair.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule staticsShouldNotChange =
      fields()
          .that()
          .areStatic()
          .and()
          .areDeclaredInClassesThat(DescribedPredicate.not(GENERATED))
          .should()
          .beFinal();

  /**
   * The code that creates a directory must fsync its parent. Later callers find the directory and
   * assume that it is durable.
   */
  @ArchTest
  static final ArchRule directoriesShouldSurviveALossOfPower =
      noClasses()
          .that()
          .resideInAnyPackage("io.hotpair.engine..", "io.hotpair.journal..")
          .and()
          .resideOutsideOfPackages("io.hotpair.engine.drill..", "io.hotpair.engine.harness")
          .and()
          .doNotHaveSimpleName("DurableFiles")
          .should()
          .callMethodWhere(
              DescribedPredicate.describe(
                  "makes directories without forcing them",
                  call ->
                      call.getTarget()
                          .getFullName()
                          .startsWith("java.nio.file.Files.createDirectories")));

  private static final class ProtocolFreedom {
    private static boolean isEpochTable(JavaClass type) {
      return type.getName().equals("io.hotpair.journal.EpochTable");
    }

    private static boolean isClock(String method) {
      return method.startsWith("java.lang.System.nanoTime")
          || method.startsWith("java.lang.System.currentTimeMillis");
    }
  }
}
