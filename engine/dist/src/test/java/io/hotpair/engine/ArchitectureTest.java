package io.hotpair.engine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.File;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

@AnalyzeClasses(packages = "io.hotpair", importOptions = ArchitectureTest.ProductOnly.class)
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

  /** The gateway shows that the public API is enough to write one. */
  @ArchTest
  static final ArchRule gatewayShouldUseOnlyThePublicApi =
      noClasses()
          .that()
          .resideInAPackage("io.hotpair.gateway..")
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.resideInAPackage("io.hotpair..")
                  .and(
                      JavaClass.Predicates.resideOutsideOfPackages(
                          "io.hotpair.gateway..",
                          "io.hotpair.engine.client",
                          "io.hotpair.engine.config",
                          "io.hotpair.engine.session")));

  @ArchTest
  static final ArchRule productionShouldNotKnowTheLaboratory =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.hotpair.benchmarks..",
              "io.hotpair.engine.lab..",
              "io.hotpair.engine.simulation..",
              "io.hotpair.engine.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.hotpair.engine.lab..", "io.hotpair.engine.simulation..");

  @ArchTest
  static final ArchRule simulatorShouldReadNoFilesAndUseNoNetwork =
      noClasses()
          .that()
          .resideInAnyPackage("io.hotpair.engine.simulation", "io.hotpair.engine.lab.simulator..")
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.resideInAnyPackage(
                      "java.io", "java.nio.file..", "java.net..", "io.aeron..", "net.openhft..")
                  // The storage port names its files with paths, and throws these exceptions.
                  .and(
                      DescribedPredicate.not(
                          JavaClass.Predicates.belongToAnyOf(
                              Path.class,
                              IOException.class,
                              UncheckedIOException.class,
                              NoSuchFileException.class))));

  /** Several readers of such a stream wake each other without end, and can starve its writer. */
  @ArchTest
  static final ArchRule pipesShouldBeThoseOfTheOperatingSystem =
      noClasses().should().dependOnClassesThat().belongToAnyOf(PipedInputStream.class);

  /** The simulator would not see a file that is accessed in another way. */
  @ArchTest
  static final ArchRule snapshotsShouldUseTheStoragePort =
      noClasses()
          .that()
          .resideInAPackage("io.hotpair.engine.internal.snapshot")
          .and()
          .haveNameNotMatching(".*LocalDisk.*")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(Files.class, FileChannel.class, File.class);

  /** The kernel has no threads, sockets, files, clocks or settings, so the simulator can run it. */
  @ArchTest
  static final ArchRule kernelShouldBePlainCode =
      classes()
          .that()
          .resideInAnyPackage(PlainCode.packages())
          .and(DescribedPredicate.not(GENERATED))
          .should(new PlainCode());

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
          .resideOutsideOfPackages("io.hotpair.engine.lab.drill..", "io.hotpair.engine.lab.harness")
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

  /** ArchUnit's own filter does not recognize the jars of test fixtures. */
  static final class ProductOnly implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return Predefined.DO_NOT_INCLUDE_TESTS.includes(location) && !location.contains("-tests.jar");
    }
  }
}
