package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.network.FrameEdits.Ack;
import io.hotpair.engine.lab.simulator.network.FrameEdits.SentView;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.AdmitEncoder;
import io.hotpair.journal.sbe.NameRequestEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.RelayedDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Injected bugs that alter what nodes send and receive. {@link
 * io.hotpair.engine.lab.simulator.plan.InjectedBug} names the protocol rule that each bug violates.
 */
final class NodeBugs {
  private static final long EVERYTHING = Long.MAX_VALUE / 2;
  private static final int ALL_RULES = 1_000;

  /**
   * One in this many outputs gets a duplicate number. That is frequent enough to be detected, and
   * rare enough for the run to make progress.
   */
  private static final int ONE_NUMBER_IN = 64;

  private NodeBugs() {}

  /** Edits acks so that every member except the primary appears to have appended all records. */
  static Frame holdingAll(SimNode node, Frame frame) {
    return FrameEdits.ack(
        frame,
        ack ->
            ack.fromId() == node.protocol().view().primaryId()
                ? ack
                : new Ack(ack.fromId(), ack.incarnation(), ack.epoch(), EVERYTHING));
  }

  /** Edits an ack from any epoch so that it counts in the current epoch. */
  static Frame inThisEpoch(SimNode node, Frame frame) {
    long epoch = node.protocol().view().epoch();
    return FrameEdits.ack(
        frame, ack -> new Ack(ack.fromId(), ack.incarnation(), epoch, ack.held()));
  }

  /**
   * Edits a view that lists an earlier incarnation of the node, so that the view lists the current
   * incarnation instead.
   */
  static Frame namingThisIncarnation(SimNode node, Frame frame) {
    return node.incarnation() == 0
        ? frame
        : FrameEdits.view(
            frame,
            sent -> {
              View view = sent.kept().view();
              List<Member> members = new ArrayList<>(view.members());
              members.replaceAll(
                  member -> member.nodeId() == node.id() ? node.protocol().self() : member);
              View changed =
                  new View(
                      view.version(), view.epoch(), view.primaryId(), members, view.isForced());
              return new SentView(sent.kept().with(changed), sent.target());
            });
  }

  /**
   * Edits a view that was addressed to an earlier incarnation of the node, so that the current
   * incarnation accepts the view.
   */
  static Frame toThisIncarnation(SimNode node, Frame frame) {
    return FrameEdits.view(
        frame,
        sent ->
            sent.target().nodeId() == node.id()
                ? new SentView(sent.kept(), node.protocol().self())
                : sent);
  }

  /** Edits heartbeats so that every other node appears to have applied its whole journal. */
  static Frame havingAppliedAll(SimNode node, Frame frame) {
    return FrameEdits.heartbeat(frame, (sent, copy) -> copy.applied(sent.held()));
  }

  /** Edits heartbeats so that every other node appears to run the newest build. */
  static Frame ofNewestBuild(SimNode node, Frame frame) {
    return FrameEdits.heartbeat(
        frame, (sent, copy) -> copy.hotpairRules(ALL_RULES).serviceRules(ALL_RULES));
  }

  /** Edits a frame so that the sender's wall clock appears to agree with this node's clock. */
  static Frame withOwnClock(SimNode node, Frame frame) {
    return FrameEdits.hostTime(frame, node.clocks().hostTimeNs());
  }

  /**
   * Changes the cluster id of a frame from another cluster, so that this node accepts the frame.
   */
  static Frame ofThisCluster(SimNode node, Frame frame) {
    return frame.clusterId() == ClusterId.UNKNOWN ? frame : frame.from(RunParameters.CLUSTER_ID);
  }

  /** Lets any state answer a session's first query. */
  static Frame beforeTheName(SimNode node, Frame frame) {
    return FrameEdits.query(
        frame,
        (sent, copy) -> {
          if (sent.number() == 1 && sent.atLeast() != IngressHandler.SEQUENCED) {
            copy.atLeast(0).again((short) 1);
          }
        });
  }

  static Frame beyondTheState(SimNode node, Frame frame) {
    return FrameEdits.queryPosition(frame, number -> number + 1);
  }

  /**
   * Edits a linearizable query so that the node answers it at once, from state that may be stale.
   */
  static Frame unsequenced(SimNode node, Frame frame) {
    return FrameEdits.query(
        frame,
        (sent, copy) -> {
          if (sent.atLeast() == IngressHandler.SEQUENCED) {
            copy.atLeast(0);
          }
        });
  }

  /**
   * Gives an Admit record an obsolete view version, so that the receiving node ignores the record.
   */
  static Frame bindingNobody(SimNode node, Frame frame) {
    return FrameEdits.record(
        frame,
        buffer -> {
          RecordFlyweight record = new RecordFlyweight().wrap(buffer, 0, buffer.capacity());
          if (record.kind() == RecordKind.ADMIT) {
            new AdmitEncoder().wrap(buffer, record.payloadOffset()).version(0);
            new RecordWriter().wrap(buffer, 0, buffer.capacity()).seal();
          }
        });
  }

  /** Occasionally gives an output the same number as the previous output. */
  static Frame numberedTwice(SimNode node, Frame frame) {
    return FrameEdits.output(
        frame,
        buffer -> {
          RecordFlyweight output = new RecordFlyweight().wrap(buffer, 0, buffer.capacity());
          long number = output.clientSequence();
          if (number % ONE_NUMBER_IN == 0) {
            UnsafeBuffer changed = new UnsafeBuffer(new byte[buffer.capacity()]);
            RecordWriter writer = new RecordWriter();
            writer.encode(
                changed,
                0,
                output.kind(),
                output.sessionId(),
                number - 1,
                buffer,
                output.payloadOffset(),
                output.payloadLength());
            writer.stamp(output.epoch(), output.sequence(), output.timestampNs()).seal();
            buffer.putBytes(0, changed, 0, changed.capacity());
          }
        });
  }

  /**
   * Edits a request to open a session name, so that the request always carries the name's current
   * generation.
   */
  static Frame ofCurrentGeneration(SimNode node, Frame frame) {
    return FrameEdits.nameRequest(
        frame,
        buffer -> {
          String name = NameRequest.decode(buffer, 0, buffer.capacity()).name();
          long current = node.pipeline().replicated().generationOf(name);
          new NameRequestEncoder().wrap(buffer, 0).generation(current);
        });
  }

  /** Makes the primary discard every client message that the standby relays. */
  static Frame withoutRelay(SimNode node, Frame frame) {
    return frame.is(RelayedDecoder.TEMPLATE_ID) ? frame.from(RunParameters.CLUSTER_ID + 1) : frame;
  }

  /** Drops the answer to a retried operation. */
  static Frame withoutRepeats(SimNode node, Frame frame) {
    return FrameEdits.isAnswer(frame, AnswerStatus.REPEAT) ? null : frame;
  }

  /**
   * Counts a node's highest ack for the incarnation that is in the view, even if an earlier
   * incarnation sent that ack.
   */
  static final class HoldsOfEarlierIncarnation implements BugInjector {
    private static final class Holds {
      private long receiver;
      private long incarnation;
      private long epoch;
      private long held;
    }

    private final Int2ObjectHashMap<Holds> table = new Int2ObjectHashMap<>();

    @Override
    public Frame arriving(SimNode node, Frame frame) {
      return FrameEdits.ack(frame, ack -> highestOfAnyIncarnation(node, ack));
    }

    private Ack highestOfAnyIncarnation(SimNode node, Ack ack) {
      Holds holds = holds(node, ack.fromId());
      holds.incarnation = Math.max(holds.incarnation, ack.incarnation());
      if (ack.epoch() > holds.epoch) {
        holds.epoch = ack.epoch();
        holds.held = ack.held();
      } else if (ack.epoch() == holds.epoch) {
        holds.held = Math.max(holds.held, ack.held());
      }
      long inView = node.protocol().view().incarnationOf(ack.fromId());
      return new Ack(
          ack.fromId(), inView > 0 ? inView : holds.incarnation, holds.epoch, holds.held);
    }

    private Holds holds(SimNode node, int fromId) {
      Holds holds = table.computeIfAbsent(node.id() * 32 + fromId, key -> new Holds());
      if (holds.receiver != node.incarnation()) {
        holds = new Holds();
        holds.receiver = node.incarnation();
        table.put(node.id() * 32 + fromId, holds);
      }
      return holds;
    }
  }

  /** A standby acks its old append position in the new epoch before it has aligned its journal. */
  static final class HoldBeforeAligned implements BugInjector {
    @Override
    public void beforeStep(SimNode node) {
      ReplicaProtocol protocol = node.protocol();
      if (protocol.isFollowing() && !protocol.isAligned()) {
        node.streams()
            .acks()
            .ack(
                node.id(),
                node.incarnation(),
                protocol.view().epoch(),
                node.journal().lastSequence(),
                protocol.committed());
      }
    }
  }

  /**
   * When a standby aligns its journal, the primary ignores the epochs and replies that the two
   * journals match up to the end of the shorter one.
   */
  static final class CutByLength implements BugInjector {
    @Override
    public Frame leaving(SimNode node, Frame frame) {
      return FrameEdits.peer(
          frame,
          PeerMessage.AlignReply.class,
          reply ->
              new PeerMessage.AlignReply(
                  reply.fromId(),
                  reply.to(),
                  reply.epoch(),
                  reply.askedEpoch(),
                  reply.askedSequence(),
                  reply.askedEpoch(),
                  Math.min(reply.askedSequence(), node.journal().lastSequence()),
                  reply.firstSequence(),
                  reply.skips()));
    }
  }

  /**
   * A standby treats the primary's first alignment reply as final. The standby keeps all of its
   * records up to the epoch in that reply. Kafka's original KIP-101 had the same flaw.
   */
  static final class AskForThePrefixOnce implements BugInjector {
    @Override
    public Frame arriving(SimNode node, Frame frame) {
      return FrameEdits.peer(
          frame,
          PeerMessage.AlignReply.class,
          reply ->
              new PeerMessage.AlignReply(
                  reply.fromId(),
                  reply.to(),
                  reply.epoch(),
                  reply.askedEpoch(),
                  reply.askedSequence(),
                  node.journal().epochs().floorEpoch(reply.prefixEpoch()),
                  reply.prefixEnd(),
                  reply.firstSequence(),
                  reply.skips()));
    }
  }

  /**
   * If the watchdog does not grant an admission request at once, the primary cancels the Admit
   * record and commits without the joining replica. The primary later sends the same request again.
   */
  static final class GiveUpNewcomer implements BugInjector {
    private static final int PATIENCE = 2;
    private static final int PAUSE = 5;

    private PeerMessage last;
    private int asked;

    @Override
    public Frame leaving(SimNode node, Frame frame) {
      return FrameEdits.peer(
          frame, PeerMessage.AdmitRequest.class, request -> onRequest(node, request));
    }

    private PeerMessage.AdmitRequest onRequest(SimNode node, PeerMessage.AdmitRequest request) {
      asked = request.equals(last) ? asked + 1 : 1;
      last = request;
      if (asked == PATIENCE) {
        node.pipeline().cancelAdmit(request.version(), request.newcomer());
      }
      return asked < PATIENCE || asked > PAUSE ? request : null;
    }
  }

  /**
   * An observer sends acks and appears as registered in views, so the primary mistakes it for a
   * joining replica.
   */
  static final class ObserverSaysWhatItHolds implements BugInjector {
    private Member observer;

    @Override
    public Frame arriving(SimNode node, Frame frame) {
      return observer == null ? frame : FrameEdits.view(frame, this::withObserver);
    }

    private SentView withObserver(SentView sent) {
      StoredView kept = sent.kept();
      if (kept.registrations().isEmpty()) {
        return sent;
      }
      List<ProcessRegistration> registrations = new ArrayList<>(kept.registrations());
      registrations.add(new ProcessRegistration(observer, registrations.get(0).storage()));
      return new SentView(kept.with(registrations), sent.target());
    }

    @Override
    public void beforeStep(SimNode node) {
      ReplicaProtocol protocol = node.protocol();
      long epoch = protocol.view().epoch();
      if (node.isObserver() && epoch > 0 && node.journal().epochs().lastEpoch() == epoch) {
        observer = protocol.self();
        node.streams()
            .acks()
            .ack(
                node.id(),
                node.incarnation(),
                epoch,
                node.journal().lastSequence(),
                protocol.committed());
      }
    }
  }
}
