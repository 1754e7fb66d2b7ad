package io.hotpair.engine.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FormulasTest {
  private static final double EXACT = 1e-12;

  @Test
  void shouldComputeTheSimpleModel() {
    Formulas formulas = new Formulas(2, 0.01, 2);
    assertEquals(0.96059601, formulas.simpleReliability(), EXACT);
    assertEquals(100, formulas.simpleMtbf(), EXACT);
    assertEquals(1 / 0.96059601, formulas.simpleMttr(), EXACT);
  }

  @Test
  void shouldComputeTheStandardModel() {
    Formulas formulas = new Formulas(2, 0.01, 2);
    assertEquals(0.9999 * 0.9999, formulas.standardReliability(), EXACT);
    assertEquals(0.9999, formulas.sharedHostsReliability(), EXACT);
  }

  @Test
  void shouldAgreeOnASingleReplica() {
    Formulas formulas = new Formulas(3, 0.2, 1);
    assertEquals(0.8 * 0.8 * 0.8, formulas.simpleReliability(), EXACT);
    assertEquals(formulas.simpleReliability(), formulas.standardReliability(), EXACT);
  }

  @Test
  void shouldFallWithEachReplicaOnlyInTheSimpleModel() {
    for (int replicas = 1; replicas < 5; replicas++) {
      Formulas fewer = new Formulas(2, 0.1, replicas);
      Formulas more = new Formulas(2, 0.1, replicas + 1);
      assertTrue(more.simpleReliability() < fewer.simpleReliability());
      assertTrue(more.standardReliability() > fewer.standardReliability());
    }
  }
}
