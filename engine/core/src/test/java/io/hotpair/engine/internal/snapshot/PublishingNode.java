package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.outputs.OutputRecords;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.writer.SegmentedJournal;
import io.hotpair.testing.EmptySnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A node's directory whose journal has 100 operations. Each operation publishes one output. */
final class PublishingNode implements AutoCloseable {
  static final String CLUSTER = "test";
  static final int WINDOW = 64;
  static final int OPERATIONS = 100;

  /** The records before the first operation. */
  static final int PREAMBLE = 3;

  static final int SEGMENT_RECORDS = 20;

  final SnapshotStore store;
  private final JournalMaker maker;

  static final class Publisher implements EmptySnapshots {
    static final String NAME = Publisher.class.getName();

    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("all");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      outputs.toStream(1, Long.BYTES);
      return 0;
    }
  }

  PublishingNode(Path directory) {
    this(directory, ReplicatedState.RULES);
  }

  PublishingNode(Path directory, int rules) {
    maker = JournalMaker.open(directory, 0, 1 << 20, SEGMENT_RECORDS);
    store = new SnapshotStore(directory);
    store.prepare();
    maker.epoch().rules(rules, 1).session(1);
    for (int i = 1; i <= OPERATIONS; i++) {
      maker.operation(1, i, new UnsafeBuffer(new byte[1]), 1);
    }
  }

  static SegmentedJournal openLog(Path directory) {
    return JournalMaker.open(directory, 0, 1 << 20, SEGMENT_RECORDS).journal();
  }

  /** Appends stand-ins for the outputs up to a position. */
  static void fill(Journal log, long last) {
    while (log.lastSequence() < last) {
      OutputRecord output = OutputRecords.output(log.lastSequence() + 1, 1, 1);
      log.append(output.encode(), 0, output.recordLength());
    }
  }

  static void corrupt(Path file) throws IOException {
    Files.write(file, new byte[] {1, 2, 3});
  }

  SegmentedJournal journal() {
    return maker.journal();
  }

  /** Stores the snapshot after a record, and returns its file. */
  Path snapshot(long sequence) {
    try (ShadowState state = new ShadowState(new Publisher(), WINDOW, Capacities.PRODUCTION)) {
      state.replay(journal(), sequence);
      store.write(state.header(CLUSTER), state.state(), Pacer.none());
    }
    return store.path(sequence, 1);
  }

  /** Returns the sequences of the snapshots, newest first. */
  List<Long> snapshots() {
    return store.list().stream().map(SnapshotStore.Entry::sequence).toList();
  }

  @Override
  public void close() {
    maker.close();
  }
}
