package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ReplyCache;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.lab.simulator.base.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that a snapshot of a node's live state would restore all of it. The digest covers only the
 * service and its results, so the loss of anything else shows late or never.
 */
final class StateChecks {
  /** The records between two checks of one node. */
  private static final int INTERVAL = 250;

  /** The ids of all streams of the simulator's service lie in this range. */
  private static final int FIRST_STREAM = -2;

  private static final int LAST_STREAM = 16;

  private final SimRun sim;
  private final SimNode node;
  private long checked;

  StateChecks(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
  }

  void afterDutyCycle() {
    if (node.pipeline().applied() >= checked + INTERVAL) {
      check();
    }
  }

  void check() {
    ReplicatedState live = node.pipeline().replicated();
    checked = node.pipeline().applied();
    if (live.leakedBlocks() != 0) {
      throw violation(
          "would free " + live.leakedBlocks() + " blocks of cached answers that nobody has");
    }
    // A user's service must write snapshots only in the runs that have asked for them.
    if (sim.userService().isPresent()
        || node.hasFlippedBit()
        || live.rules().hotpair() < ReplicatedState.RULES) {
      return;
    }
    List<DirectBuffer> frames = framesOf(live);
    ReplicatedState restored = restore(frames);
    Map<String, Object> before = contentOf(live);
    Map<String, Object> after = contentOf(restored);
    before.forEach((part, value) -> {
      if (!Objects.equals(value, after.get(part))) {
        throw violation("restores " + part + " as " + after.get(part) + ", not " + value);
      }
    });
    if (!frames.equals(framesOf(restored))) {
      throw violation("restores a state that writes another snapshot");
    }
  }

  private static List<DirectBuffer> framesOf(ReplicatedState state) {
    List<DirectBuffer> frames = new ArrayList<>();
    state.writeSnapshot((buffer, offset, length) -> frames.add(copy(buffer, offset, length)));
    return frames;
  }

  private static DirectBuffer copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return new UnsafeBuffer(bytes);
  }

  private ReplicatedState restore(List<DirectBuffer> frames) {
    ReplicatedState state =
        new ReplicatedState(
            node.newService(),
            AnswerOutput.NONE,
            node.configuration().sessionWindow(),
            sim.capacities());
    Iterator<DirectBuffer> rest = frames.iterator();
    state.readSnapshot(handler -> {
      if (!rest.hasNext()) {
        return false;
      }
      DirectBuffer frame = rest.next();
      handler.frame(frame, 0, frame.capacity());
      return true;
    });
    return state;
  }

  /** Reads a state without the snapshot's writer, which may be what loses a part. */
  private static Map<String, Object> contentOf(ReplicatedState state) {
    Map<String, Object> content = new TreeMap<>();
    content.put("the digest and the rules", List.of(state.digest(), state.rules()));
    content.put("the number of timers", state.timers().size());
    List<Long> closed = new ArrayList<>();
    state.closedSessions().forEach(closed::add);
    content.put("the closed sessions", closed);
    for (Session session : state.sessions()) {
      content.put("session " + session.id(), fieldsOf(session));
      content.put("the answers of session " + session.id(), answersOf(session));
    }
    for (Session holder : state.nameHolders()) {
      content.put(
          "the name '" + holder.name() + "'",
          List.of(state.generationOf(holder.name()), inheritedFrom(holder), answersOf(holder)));
    }
    OutputStreams outputs = state.outputStreams();
    for (long id = FIRST_STREAM; outputs != null && id <= LAST_STREAM; id++) {
      content.put(
          "stream " + id,
          List.of(
              outputs.position(),
              outputs.lastNumber(id),
              outputs.lastEpoch(id),
              outputs.lastPosition(id)));
    }
    return content;
  }

  private static List<Object> fieldsOf(Session session) {
    return List.of(
        session.responseChannel(),
        session.responseStreamId(),
        session.hasLostName(),
        session.isClosedByService(),
        session.linkEpoch(),
        session.linkCluster(),
        inheritedFrom(session));
  }

  /** Returns the fields that a name keeps after its session has closed. */
  private static List<Object> inheritedFrom(Session session) {
    return Arrays.asList(
        session.window(),
        session.lastClientSequence(),
        session.name(),
        session.hasLostName() ? 0 : session.firstGeneration(), // only a name keeps it
        session.checksums() == null ? null : session.checksums().encode());
  }

  private static List<Object> answersOf(Session session) {
    List<Object> answers = new ArrayList<>();
    ReplyCache replies = session.replies();
    long last = session.lastClientSequence();
    for (long at = Math.max(1, last - session.window() + 1); at <= last; at++) {
      if (replies.contains(at)) {
        DirectBuffer answer = copy(replies.buffer(at), 0, replies.length(at));
        answers.add(List.of(at, replies.sequence(at), replies.isRefusal(at), answer));
      }
    }
    return answers;
  }

  private Violation violation(String what) {
    return new Violation("snapshots-are-complete", node.name() + " has a snapshot that " + what);
  }
}
