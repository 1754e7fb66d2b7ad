package io.hotpair.fuzz;

import io.hotpair.engine.flow.FlowException;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.SnapshotTargets;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ServiceBuffer;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderBookSettings;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.record.OutputRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The sample services' operations and snapshots, and files of order flow. */
public final class SampleTargets {
  private static final int SEED_OPERATIONS = 12;
  private static final int SESSION_WINDOW = 8;
  private static final long CLIENT = 1;
  private static final String LINK_NAME = "matching.executions";
  private static final long LINK = LinkSession.idOf(LINK_NAME);

  /** A restore reserves room for the orders that the snapshot announces, up to this limit. */
  private static final OrderBookSettings SMALL_BOOK = new OrderBookSettings(64, 64, 8, 4);

  private static final String LOBSTER =
      """
      34200.01,1,11,100,5853300,1
      34200.02,1,12,50,5853400,-1
      34200.03,2,11,10,5853300,1
      34200.04,4,12,20,5853400,-1
      34200.05,3,11,90,5853300,1
      34200.06,7,0,0,-1,-1
      """;

  private SampleTargets() {}

  static List<Target> all() throws IOException {
    byte[] lobster = Target.texts(LOBSTER).get(0);
    List<Target> targets = new ArrayList<>();
    targets.add(
        Target.ofFile(
            "order-file",
            FlowException.class,
            FlowSources::check,
            List.of(lobster, itch(), gzip(lobster), zip(lobster))));
    targets.add(
        Target.ofFile(
            "recorded-operations",
            FlowException.class,
            SampleTargets::readRecorded,
            List.of(new byte[] {0, 0, 0, 2, 'a', 'b', 0, 0, 0, 1, 'c'})));
    for (ServiceKind kind :
        List.of(ServiceKind.ORDERBOOK, ServiceKind.RISK, ServiceKind.CLEARING, ServiceKind.KV)) {
      List<byte[]> operations = generated(kind);
      if (kind == ServiceKind.RISK) {
        operations.addAll(generated(ServiceKind.CLEARING)); // executions, which it books too
      }
      Supplier<ReplicatedService> services =
          kind == ServiceKind.ORDERBOOK ? () -> new OrderBookService(SMALL_BOOK) : kind::newService;
      boolean hasLink = kind == ServiceKind.RISK || kind == ServiceKind.CLEARING;
      targets.addAll(ofService(kind.name(), services, hasLink, operations));
      targets.add(
          new Target(
              kind + "-codec",
              input -> describe(kind.newCodec(), input),
              codecSeeds(services.get(), operations)));
    }
    return targets;
  }

  /**
   * The two targets that every service has: its operations, and its snapshot.
   *
   * @param hasLink whether to repeat each operation from a link, which a service trusts more.
   */
  public static List<Target> ofService(
      String name, Supplier<ReplicatedService> services, boolean hasLink, List<byte[]> operations)
      throws IOException {
    return List.of(
        new Target(
            name + "-operations",
            input -> applyAndRestore(services, hasLink, Target.split(input)),
            List.of(Target.join(operations))),
        SnapshotTargets.ofService(
            name + "-snapshot",
            services,
            apply(services.get(), AnswerOutput.NONE, hasLink, operations)));
  }

  /**
   * A service must answer every operation, even a malformed one, because an exception ends both
   * nodes. The state that the operations leave must survive a snapshot.
   */
  private static boolean applyAndRestore(
      Supplier<ReplicatedService> services, boolean hasLink, List<byte[]> operations) {
    ReplicatedState state = apply(services.get(), AnswerOutput.NONE, hasLink, operations);
    Deque<byte[]> frames = new ArrayDeque<>();
    state.writeSnapshot(
        (buffer, offset, length) -> frames.add(Target.copy(buffer, offset, length)));
    ReplicatedState restored = newState(services.get());
    restored.readSnapshot(handler -> {
      byte[] frame = frames.poll();
      if (frame != null) {
        handler.frame(new UnsafeBuffer(frame), 0, frame.length);
      }
      return frame != null;
    });
    if (restored.digest() != state.digest()) {
      throw new AssertionError("the snapshot restores a different state");
    }
    return true;
  }

  /** Returns an empty replicated state around the service. */
  public static ReplicatedState newState(ReplicatedService service) {
    return new ReplicatedState(service, AnswerOutput.NONE, SESSION_WINDOW);
  }

  private static ReplicatedState apply(
      ReplicatedService service, AnswerOutput output, boolean hasLink, List<byte[]> operations) {
    ReplicatedState state = new ReplicatedState(service, output, SESSION_WINDOW);
    state.onRules(new RuleVersions(ReplicatedState.RULES, service.rulesVersion()));
    state.onSessionOpen(CLIENT, 1, "aeron:ipc", 0);
    state.onSessionOpen(LINK, 0, LINK_NAME, 0);
    state.scheduleTimer(1, Long.MAX_VALUE);
    BytesOperation operation = new BytesOperation();
    for (byte[] bytes : operations) {
      operation.wrap(new UnsafeBuffer(bytes), 0, bytes.length).by(CLIENT);
      state.at(1, operation.sequence(), operation.timestampNs());
      state.onOperation(operation);
      if (hasLink) {
        byte[] withEpoch = Arrays.copyOf(bytes, bytes.length + LinkSession.EPOCH_LENGTH);
        operation.wrap(new UnsafeBuffer(withEpoch), 0, bytes.length).by(LINK);
        state.at(1, operation.sequence(), operation.timestampNs());
        state.onOperation(operation);
      }
      try {
        state.onQuery(
            0, new UnsafeBuffer(bytes), 0, bytes.length, ServiceBuffer.forAnswers(error -> {}));
      } catch (UnsupportedOperationException e) {
        // This service has no queries.
      }
    }
    return state;
  }

  /** The journal tools print any record with a codec, so it must yield JSON for any bytes. */
  private static boolean describe(ServiceCodec codec, byte[] input) {
    DirectBuffer buffer = new UnsafeBuffer(input);
    StringBuilder json = new StringBuilder("{\"operation\":");
    codec.describeOperation(buffer, 0, input.length, json);
    codec.describeAnswer(buffer, 0, input.length, json.append(",\"answer\":"));
    codec.describeOutput(buffer, 0, input.length, json.append(",\"output\":"));
    // JsonReader reads whole numbers as longs, but balances have 128 bits.
    JsonReader.object(json.append('}').toString().replaceAll("[0-9]{19,}", "1000"));
    return true;
  }

  /** Returns the operations, and the answers and outputs that they produce. */
  private static List<byte[]> codecSeeds(ReplicatedService service, List<byte[]> operations) {
    List<byte[]> seeds = new ArrayList<>(operations);
    AnswerOutput collector =
        new AnswerOutput() {
          @Override
          public void onAnswer(
              Session session,
              long clientSequence,
              long sequence,
              DirectBuffer buffer,
              int length) {
            seeds.add(Target.copy(buffer, 0, length));
          }

          @Override
          public void onOutput(OutputRecord output) {
            seeds.add(Target.copy(output.buffer(), output.offset(), output.length()));
          }
        };
    apply(service, collector, false, operations);
    return seeds;
  }

  private static List<byte[]> generated(ServiceKind kind) {
    List<byte[]> operations = new ArrayList<>();
    try (OperationSource source = kind.open(Optional.empty(), 1, SEED_OPERATIONS)) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
      for (int i = 0; i < SEED_OPERATIONS; i++) {
        operations.add(Target.copy(buffer, 0, source.next(buffer, 0)));
      }
    }
    return operations;
  }

  private static void readRecorded(Path file) {
    try (OperationSource source = FlowSources.open(FlowKind.RECORDED, Optional.of(file), 1, 4)) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
      while (source.next(buffer, 0) != OperationSource.END) {
        // Reading is the test.
      }
    }
  }

  /** One ITCH 5.0 message of each type that changes the book, all for order 7. */
  private static byte[] itch() {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    String types = "RAECXUD";
    int[] lengths = {39, 36, 31, 36, 23, 35, 19};
    for (int i = 0; i < lengths.length; i++) {
      ByteBuffer message = ByteBuffer.allocate(Short.BYTES + lengths[i]);
      message.putShort((short) lengths[i]).put((byte) types.charAt(i)).putShort((short) 1);
      message.position(Short.BYTES + 11).putLong(7);
      if (types.charAt(i) == 'A') {
        message.put((byte) 'B').putInt(100).putLong(0).putInt(5000);
      }
      file.writeBytes(message.array());
    }
    return file.toByteArray();
  }

  private static byte[] gzip(byte[] content) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(file)) {
      out.write(content);
    }
    return file.toByteArray();
  }

  private static byte[] zip(byte[] content) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(file)) {
      ZipEntry entry = new ZipEntry("message.csv");
      entry.setTime(0); // the default is the current time, which would change the seed
      out.putNextEntry(entry);
      out.write(content);
    }
    return file.toByteArray();
  }
}
