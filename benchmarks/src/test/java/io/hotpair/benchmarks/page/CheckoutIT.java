package io.hotpair.benchmarks.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.CommandException;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs sections in a real Git checkout, whose launcher only writes a result. */
class CheckoutIT {
  private static final String LAUNCHER =
      """
      #!/usr/bin/env bash
      if [ -e broken ]; then echo "hotpair: a node exited"; exit 1; fi
      echo '{"command": "'"$*"'", "settings": {}, "runs": [], "spreads": []}' >"${@: -1}"
      """;

  @TempDir private Path home;
  private Checkout checkout;

  @BeforeEach
  void createCheckout() throws IOException {
    Files.writeString(home.resolve("README.md"), ReadmeResults.BEGIN + ReadmeResults.END);
    assertTrue(Files.writeString(home.resolve("hotpair"), LAUNCHER).toFile().setExecutable(true));
    shell("git init -q && mkdir -p a/src/main && echo 1 >a/src/main/code");
    commit();
    checkout = new Checkout(home);
    assertEquals(List.of(), measure(Section.COLD));
  }

  @Test
  void shouldResumeAFailedSectionAfterACommitThatChangedOnlyDocumentation() throws IOException {
    shell("touch broken");
    assertEquals(List.of(Section.IDLE), measure(Section.IDLE));
    assertTrue(page().contains("exit code 1: hotpair: a node exited"), page());
    assertEquals(EnumSet.complementOf(EnumSet.of(Section.COLD)), checkout.unfinished());

    shell("rm broken && echo text >docs/other.md");
    commit();
    assertEquals(List.of(), measure(Section.IDLE));
    assertFalse(page().contains("exit code"), page());
    assertFalse(checkout.unfinished().contains(Section.IDLE));
  }

  @Test
  void shouldRefuseToMixCommitsAndChangeNothing() throws IOException {
    String before = page();
    shell("echo 2 >a/src/main/code");
    assertRefused("uncommitted changes");
    commit();
    assertRefused("instead of");
    assertEquals(before, page());
    assertEquals(List.of(), measure(Section.COLD), "replacing every stored section is allowed");
  }

  @Test
  void shouldRefuseToMixMachines() {
    shell("sed -i 's/\"host\" : \"/&other/' docs/results/cold.json");
    assertRefused("another machine");
  }

  @Test
  void shouldNameTheRemedyForACorruptFile() throws IOException {
    shell("echo '{' >docs/results/cold.json");
    assertRefused("--only cold");
    assertEquals(List.of(), measure(Section.COLD));
  }

  @Test
  void shouldPublishNoLocalDirectories() throws IOException {
    measure(Section.RECORDED);
    String stored = Files.readString(home.resolve("docs/results/recorded.json"));
    assertTrue(page().contains("--orders orders.csv"), page());
    assertFalse(stored.contains("/private/"), stored);
  }

  @Test
  void shouldNotCheckTheGeneratedOrdersWithThemselves() throws IOException {
    Inputs none = new Inputs(Optional.empty(), Optional.empty());
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    assertThrows(
        CommandException.class,
        () -> checkout.measure(Set.of(Section.RECORDED), Profile.SHORT, none, out));

    checkout.measure(Set.of(Section.RECORDED, Section.IDLE), Profile.SHORT, none, out);
    assertTrue(text.toString().startsWith("recorded: skipped, because it needs --orders"));
    assertTrue(checkout.unfinished().contains(Section.RECORDED));
    assertFalse(checkout.unfinished().contains(Section.IDLE));
  }

  private List<Section> measure(Section section) throws IOException {
    Inputs inputs = new Inputs(Optional.of(Path.of("/private/orders.csv")), Optional.empty());
    return checkout.measure(
        Set.of(section), Profile.SHORT, inputs, new PrintWriter(Writer.nullWriter()));
  }

  private void assertRefused(String reason) {
    String message = assertThrows(CommandException.class, () -> measure(Section.IDLE)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private String page() throws IOException {
    return Files.readString(home.resolve("docs/results.md"));
  }

  private void commit() {
    shell("git add -A && git -c user.name=t -c user.email=t@invalid commit -qnm change");
  }

  private void shell(String command) {
    Program.of("bash", "-c", command).in(home).expect(0);
  }
}
