package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * An observer acknowledges what it has, and views name its place, so the primary takes it for
 * somebody to be admitted.
 */
final class ObserverSaysWhatItHolds implements Sabotage {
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
    return new Message.ViewTold(
        kept.with(seats), told.targetId(), told.targetIncarnation(), told.hostTimeNs());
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
