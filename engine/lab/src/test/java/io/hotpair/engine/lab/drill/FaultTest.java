package io.hotpair.engine.lab.drill;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.drill.matrix.MatrixCell;
import io.hotpair.engine.process.CommandException;
import org.junit.jupiter.api.Test;

class FaultTest {
  @Test
  void shouldReadWhatItWrites() {
    for (MatrixCell cell : MatrixCell.all()) {
      cell.fault().ifPresent(fault -> assertEquals(fault, Fault.parse(fault.toString())));
    }
  }

  @Test
  void shouldDistinguishOneWayFromTwoWayFaults() {
    assertTrue(Fault.parse("cut:primary>hot").isOneWay());
    assertTrue(!Fault.parse("cut:primary-hot").isOneWay());
  }

  @Test
  void shouldRefuseNonsenseNamingIt() {
    refused("primary", "must be like");
    refused("maim:primary", "'maim'");
    refused("kill:referee", "'referee'");
    refused("kill:primary-hot", "'primary-hot'");
    refused("cut:primary-primary", "two different ends");
    refused("cut:primary-hot-client", "two different ends");
    refused("down:primary-hot", "one host");
    refused("down:all", "one host");
    refused("kill:hot+hot", "no process may be named twice");
  }

  private static void refused(String text, String word) {
    assertFails(CommandException.class, () -> Fault.parse(text), "--fault " + text, word);
  }
}
