package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.proof.RecordedPair;
import io.hotpair.engine.lab.harness.PairSite;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeEvidenceTest {
  @TempDir private Path directory;
  private PairSite site;

  @BeforeEach
  void placeThreeNodes() {
    String nodes = "0=127.0.0.1,1=127.0.0.1,2=127.0.0.1";
    Settings settings = Settings.defaults().with(Setting.NODES, nodes).with(Setting.SERVICE, "kv");
    site = PairSite.alone(settings, directory);
  }

  /**
   * Writes a journal for each value and compares them. Record 1 opens the session, and each
   * character adds one put.
   */
  private Optional<String> difference(long level, String... values) {
    RecordedPair pair = new RecordedPair(directory);
    for (int id = 0; id < values.length; id++) {
      pair.journal(id, values[id].split(""));
    }
    return NodeEvidence.difference(NodeEvidence.compare(site), level);
  }

  @Test
  void shouldFindTheOneOfSeveralThatDiffers() {
    String text = difference(3, "ab", "ab", "ax").orElseThrow();
    assertTrue(text.startsWith("record 3 differs in its payload"), text);
    assertTrue(text.contains("node-2: 3 "), text);
  }

  @Test
  void shouldFindNothingWhereAllAreTheSame() {
    assertEquals(Optional.empty(), difference(Long.MAX_VALUE, "ab", "ab", "ab"));
  }

  /** Timers keep adding records while the nodes stop one by one. */
  @Test
  void shouldAllowJournalsToEndAnywhereAfterTheRequiredRecord() {
    assertEquals(Optional.empty(), difference(2, "a", "ab", "a"));
  }

  @Test
  void shouldDetectAJournalThatEndsBeforeTheRequiredRecord() {
    assertTrue(difference(3, "a", "ab", "ab").orElseThrow().endsWith("node-1 continues"));
  }
}
