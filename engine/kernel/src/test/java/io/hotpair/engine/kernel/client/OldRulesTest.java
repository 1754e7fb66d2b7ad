package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster of the last release keeps older rules while one of its nodes is absent (V1). */
class OldRulesTest extends SessionFixture {
  @Override
  void openAndOffer() {}

  @Test
  void shouldEndTheSessionWithTheRemedy() {
    receiveOpened(10);
    pass(1_000);

    assertEquals(
        List.of(
            "the cluster uses rules version 10, but this client needs version 11. Finish the upgrade"
                + " of all nodes first, as CHANGELOG.md describes"),
        told);
  }
}
