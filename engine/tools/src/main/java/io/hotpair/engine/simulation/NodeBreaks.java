package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.RecordWriter;
import io.hotpair.journal.sbe.AdmitEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Breaks of what nodes hear and say; {@link Break} names the rule of each. */
final class NodeBreaks {
  private static final long EVERYTHING = Long.MAX_VALUE / 2;
  private static final RuleVersions ALL_RULES = new RuleVersions(1_000, 1_000);

  /** Often enough to show, seldom enough for the rest to go on. */
  private static final int ONE_NUMBER_IN = 64;

  private NodeBreaks() {}

  /** Every member but the primary seems to hold everything. */
  static Message holdingAll(SimNode node, Message.Ack ack) {
    return ack.fromId() == node.protocol().view().primaryId()
        ? ack
        : ack.claiming(ack.fromIncarnation(), ack.epoch(), EVERYTHING);
  }

  /** Whatever epoch a hold was said in, it is taken as said in the epoch in force. */
  static Message inThisEpoch(SimNode node, Message.Ack ack) {
    return ack.claiming(ack.fromIncarnation(), node.protocol().view().epoch(), ack.held());
  }

  /** A node that a view names is a member of it, in whatever incarnation. */
  static Message namingThisIncarnation(SimNode node, Message.ViewTold told) {
    View view = told.view();
    if (view.incarnationOf(node.id()) == 0) {
      return told;
    }
    List<Member> members = new ArrayList<>();
    for (Member member : view.members()) {
      members.add(
          member.nodeId() == node.id() ? new Member(node.id(), node.incarnation()) : member);
    }
    View changed =
        new View(view.version(), view.epoch(), view.primaryId(), members, view.isForced());
    return told.with(told.kept().with(changed));
  }

  /** A node takes every view that reaches it as sent to itself. */
  static Message toThisIncarnation(SimNode node, Message.ViewTold told) {
    return new Message.ViewTold(
        told.kept(), told.targetId(), node.incarnation(), told.hostTimeNs());
  }

  /** Every other node seems to have the newest build. */
  static Message ofNewestBuild(SimNode node, Message.Heartbeat beat) {
    return beat.with(beat.report(), ALL_RULES);
  }

  /** A question that is to be sequenced is answered at once, from whatever state a node has. */
  static Message unsequenced(SimNode node, Message.Query query) {
    return query.isSequenced()
        ? new Message.Query(query.sessionId(), query.number(), false, 0, query.isAgain())
        : query;
  }

  /** The Admit record that reaches the others is of a version long past, and binds nobody. */
  static Message bindingNobody(SimNode node, Message message) {
    if (message instanceof Message.LiveRecord live) {
      return new Message.LiveRecord(unbinding(live.bytes()));
    }
    return message instanceof Message.CatchUpRecord caught
        ? new Message.CatchUpRecord(
            caught.targetIncarnation(), caught.epoch(), unbinding(caught.bytes()))
        : message;
  }

  private static byte[] unbinding(byte[] bytes) {
    UnsafeBuffer copy = new UnsafeBuffer(bytes.clone());
    RecordFlyweight record = new RecordFlyweight().wrap(copy, 0, bytes.length);
    if (record.kind() == RecordKind.ADMIT) {
      new AdmitEncoder().wrap(copy, record.payloadOffset()).version(0);
      new RecordWriter().wrap(copy, 0, bytes.length).seal();
    }
    return copy.byteArray();
  }

  /** An output, which has the number of the one before it now and then. */
  static byte[] numberedTwice(byte[] record) {
    UnsafeBuffer buffer = new UnsafeBuffer(record);
    RecordFlyweight output = new RecordFlyweight().wrap(buffer, 0, record.length);
    long number = output.clientSequence();
    if (number % ONE_NUMBER_IN != 0) {
      return record;
    }
    UnsafeBuffer changed = new UnsafeBuffer(new byte[record.length]);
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
    return changed.byteArray();
  }

  /** What a node once held it holds for good, in whatever incarnation a view names it. */
  static final class HoldsOfEarlierIncarnation implements Sabotage {
    private static final class Holds {
      private long receiver;
      private long incarnation;
      private long epoch;
      private long held;
    }

    private final Int2ObjectHashMap<Holds> table = new Int2ObjectHashMap<>();

    @Override
    public Message arriving(SimNode node, Message message) {
      if (!(message instanceof Message.Ack ack)) {
        return message;
      }
      Holds holds = holds(node, ack.fromId());
      holds.incarnation = Math.max(holds.incarnation, ack.fromIncarnation());
      if (ack.epoch() > holds.epoch) {
        holds.epoch = ack.epoch();
        holds.held = ack.held();
      } else if (ack.epoch() == holds.epoch) {
        holds.held = Math.max(holds.held, ack.held());
      }
      long inView = node.protocol().view().incarnationOf(ack.fromId());
      return ack.claiming(inView > 0 ? inView : holds.incarnation, holds.epoch, holds.held);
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

  /** A follower says, in the name of the new epoch, what it held before it was aligned with it. */
  static final class HoldBeforeAligned implements Sabotage {
    @Override
    public void beforeStep(SimNode node) {
      ReplicaProtocol protocol = node.protocol();
      if (protocol.isFollowing() && !protocol.isAligned()) {
        node.output()
            .ack(protocol.view().epoch(), node.journal().lastSequence(), protocol.committed());
      }
    }
  }

  /** The primary answers that the journals agree as far as both of them reach. */
  static final class CutByLength implements Sabotage {
    @Override
    public PeerMessage leaving(SimNode node, PeerMessage message) {
      if (!(message instanceof PeerMessage.AlignReply reply)) {
        return message;
      }
      return new PeerMessage.AlignReply(
          reply.fromId(),
          reply.to(),
          reply.epoch(),
          reply.askedEpoch(),
          reply.askedSequence(),
          reply.askedEpoch(),
          Math.min(reply.askedSequence(), node.journal().lastSequence()),
          reply.firstSequence());
    }
  }

  /**
   * A follower takes the primary's first answer for the last word: it keeps all that it has of
   * epochs up to the one that the answer names, as KIP-101 alone has it.
   */
  static final class AskForThePrefixOnce extends PrimaryMoves {
    @Override
    public Message arriving(SimNode node, Message message) {
      if (!(message instanceof Message.OfPeer peer
          && peer.said() instanceof PeerMessage.AlignReply reply)) {
        return message;
      }
      return new Message.OfPeer(
          new PeerMessage.AlignReply(
              reply.fromId(),
              reply.to(),
              reply.epoch(),
              reply.askedEpoch(),
              reply.askedSequence(),
              node.journal().epochs().floorEpoch(reply.prefixEpoch()),
              reply.prefixEnd(),
              reply.firstSequence()));
    }
  }

  /**
   * A primary whose request for a newcomer is not answered at once takes the Admit back, commits
   * without the newcomer, and asks for it again later.
   */
  static final class GiveUpNewcomer implements Sabotage {
    private static final int PATIENCE = 2;
    private static final int PAUSE = 5;

    private PeerMessage last;
    private int asked;

    @Override
    public PeerMessage leaving(SimNode node, PeerMessage message) {
      if (!(message instanceof PeerMessage.AdmitRequest request)) {
        return message;
      }
      asked = request.equals(last) ? asked + 1 : 1;
      last = request;
      if (asked == PATIENCE) {
        node.pipeline().cancelAdmit(request.version(), request.newcomer());
      }
      return asked < PATIENCE || asked > PAUSE ? request : null;
    }
  }

  /**
   * An observer acknowledges what it has, and views name its place, so the primary takes it for
   * somebody to be admitted.
   */
  static final class ObserverSaysWhatItHolds implements Sabotage {
    private Member observer;

    @Override
    public Message arriving(SimNode node, Message message) {
      if (observer == null
          || !(message instanceof Message.ViewTold told)
          || told.kept().seats().isEmpty()) {
        return message;
      }
      KeptView kept = told.kept();
      List<Seat> seats = new ArrayList<>(kept.seats());
      seats.add(new Seat(observer, seats.get(0).home()));
      return told.with(kept.with(seats));
    }

    @Override
    public void beforeStep(SimNode node) {
      ReplicaProtocol protocol = node.protocol();
      long epoch = protocol.view().epoch();
      if (node.isObserver() && epoch > 0 && node.journal().epochs().lastEpoch() == epoch) {
        observer = protocol.self();
        node.output().ack(epoch, node.journal().lastSequence(), protocol.committed());
      }
    }
  }
}
