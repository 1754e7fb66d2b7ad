package io.hotpair.engine.internal.wire;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.PromiseDecoder;
import io.hotpair.transport.sbe.PromiseEncoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.ViewEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** What a node keeps of the register, and what it promises, in the frame that it travels in. */
public final class PromiseFrame {
  private static final int NOBODY = -1;

  private PromiseFrame() {}

  /**
   * Fills a frame. Of the processes that were let in and are not needed as many are left out as
   * there is no room for.
   */
  public static void encode(PromiseEncoder encoder, int maxBodyLength, Promise promise) {
    Claim claim = promise.claim();
    Member newcomer = promise.newcomer();
    encoder
        .nodeId(claim.nodeId())
        .newcomerId(newcomer == null ? NOBODY : newcomer.nodeId())
        .newcomerIncarnation(newcomer == null ? 0 : newcomer.incarnation())
        .processId(claim.processId())
        .startedNs(claim.startedNs())
        .incarnation(claim.incarnation())
        .clusterId(claim.clusterId())
        .registerId(promise.registerId())
        .silentNs(promise.silentNs())
        .opening(claim.opening())
        .operationMaxLength(claim.terms().operationMaxLength())
        .sessionWindow(claim.terms().sessionWindow())
        .digestInterval(claim.terms().digestInterval());
    int room = maxBodyLength - PromiseEncoder.BLOCK_LENGTH - PromiseEncoder.keptHeaderLength();
    Member own = ownSeat(claim);
    List<Seat> seats = new ArrayList<>(promise.kept().seats());
    seats.removeIf(seat -> seat.member().equals(own));
    seats.add(0, new Seat(own, claim.home()));
    MutableDirectBuffer kept = new ExpandableArrayBuffer();
    int length = encode(kept, promise.kept().with(seats), own);
    while (length > room && seats.size() > 1) {
      seats.remove(seats.size() - 1);
      length = encode(kept, promise.kept().with(seats), own);
    }
    encoder.putKept(kept, 0, length);
  }

  /** A process that was not let in has its own seat, too: under a number that nobody gives. */
  private static Member ownSeat(Claim claim) {
    return new Member(claim.nodeId(), claim.incarnation() == 0 ? NOBODY : claim.incarnation());
  }

  /** Writes what is kept as a View, with its header; returns its length. */
  public static int encode(MutableDirectBuffer buffer, KeptView kept, Member target) {
    ViewEncoder view = new ViewEncoder();
    view.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    ViewFrame.encode(view, kept, target, 0, 0, 0);
    int length = MessageHeaderEncoder.ENCODED_LENGTH + view.encodedLength();
    buffer.checkLimit(length); // it grows only as far as fields were set
    return length;
  }

  /** Reads what {@link #encode(MutableDirectBuffer, KeptView, Member)} wrote. */
  public static KeptView decode(byte[] kept) {
    ViewDecoder view = new ViewDecoder();
    view.wrapAndApplyHeader(new UnsafeBuffer(kept), 0, new MessageHeaderDecoder());
    return ViewFrame.decodeKept(view);
  }

  /** Reads a frame whose data is not read yet; null if that is damaged: it is sent again. */
  public static Promise decode(PromiseDecoder decoder) {
    try {
      return read(decoder);
    } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
      return null;
    }
  }

  private static Promise read(PromiseDecoder decoder) {
    byte[] bytes = new byte[decoder.keptLength()];
    decoder.getKept(bytes, 0, bytes.length);
    KeptView kept = decode(bytes);
    Claim claim =
        new Claim(
            decoder.nodeId(),
            decoder.processId(),
            decoder.startedNs(),
            decoder.incarnation(),
            decoder.clusterId(),
            decoder.registerId(),
            decoder.opening(),
            kept.view().version(),
            Position.START,
            new Terms(
                decoder.operationMaxLength(), decoder.sessionWindow(), decoder.digestInterval()),
            WireVersions.UNKNOWN,
            null,
            false);
    Member own = ownSeat(claim);
    Home home = kept.home(own);
    if (home == null) {
      return null;
    }
    List<Seat> seats = new ArrayList<>(kept.seats());
    seats.removeIf(seat -> seat.member().incarnation() == NOBODY);
    return new Promise(
        claim.at(home),
        decoder.registerId(),
        decoder.silentNs(),
        kept.with(seats),
        decoder.newcomerId() == NOBODY
            ? null
            : new Member(decoder.newcomerId(), decoder.newcomerIncarnation()));
  }
}
