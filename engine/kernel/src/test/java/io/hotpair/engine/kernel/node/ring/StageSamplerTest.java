package io.hotpair.engine.kernel.node.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.node.ports.StageTimes.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StageSamplerTest {
  private final Map<Span, List<Long>> times = new EnumMap<>(Span.class);
  private long nowNs;

  private OperationRing ring(int size) {
    return new OperationRing(
        size,
        64,
        () -> nowNs,
        (span, ns) -> times.computeIfAbsent(span, it -> new ArrayList<>()).add(ns),
        Capacities.PRODUCTION);
  }

  private static void operation(SlotPublisher publisher) {
    publisher.operation(1, 1, new UnsafeBuffer(new byte[1]), 0, 1);
  }

  /** Passes a batch through stages that take 1, 10, 100, 1,000 and 10,000 ns. */
  private void pass(OperationRing ring, int count, Consumer<SlotPublisher> slot) {
    StageSampler sampler = ring.sampler();
    long after = ring.lastPublished();
    long last = after + count;
    for (int i = 0; i < count; i++) {
      slot.accept(new SlotPublisher(ring));
    }
    assertEquals(last, ring.lastPublished());
    nowNs += 1;
    sampler.onAppending(after, last);
    nowNs += 10;
    sampler.onJournaled(after, last);
    nowNs += 100;
    sampler.onCommitted(after, last);
    nowNs += 1_000;
    for (long at = after + 1; at <= last; at++) {
      sampler.onApplied(at);
    }
    nowNs += 10_000;
    sampler.onAnswered();
    ring.replicated().set(last);
    ring.applied().set(last);
  }

  @ParameterizedTest
  @CsvSource({"8, 1", "8, 5", "64, 40", "1024, 64", "1024, 640"})
  void shouldTimeOneOperationIn64WhateverTheBatchSize(int ringSize, int batch) {
    OperationRing ring = ring(ringSize);
    for (int sent = 0; sent < 6_400; sent += batch) {
      pass(ring, batch, StageSamplerTest::operation);
    }

    long ns = 1;
    for (Span span : Span.values()) {
      assertEquals(Collections.nCopies(100, ns), times.get(span), span.name());
      ns *= 10;
    }
  }

  @Test
  void shouldNotTakeAnOldSampleForASlotThatWasNotSampled() {
    OperationRing ring = ring(128);
    pass(ring, 64, StageSamplerTest::operation);
    for (int i = 0; i < 1_000; i++) {
      pass(ring, 1, publisher -> publisher.timer(1, 0));
    }

    assertEquals(List.of(1L), times.get(Span.WAITING));
  }
}
