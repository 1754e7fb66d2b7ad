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

/** Encodes and decodes a {@link Promise} frame, which includes the node's stored view. */
public final class PromiseFrame {
  private static final int NOBODY = -1;

  private PromiseFrame() {}

  /**
   * Encodes a promise. If the frame would be too long, registrations are dropped from the end of
   * the list. The sender's own registration is always kept.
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

  /**
   * Returns the key of the sender's own registration. An unregistered process uses an incarnation
   * that is never assigned.
   */
  private static Member ownSeat(Claim claim) {
    return new Member(claim.nodeId(), claim.incarnation() == 0 ? NOBODY : claim.incarnation());
  }

  /** Encodes a stored view as a View frame with its header, and returns the frame's length. */
  public static int encode(MutableDirectBuffer buffer, KeptView kept, Member target) {
    ViewEncoder view = new ViewEncoder();
    view.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    ViewFrame.encode(view, kept, target, 0, 0, 0);
    int length = MessageHeaderEncoder.ENCODED_LENGTH + view.encodedLength();
    buffer.checkLimit(length); // The buffer grows only up to the last field set.
    return length;
  }

  /** Decodes a view written by {@link #encode(MutableDirectBuffer, KeptView, Member)}. */
  public static KeptView decode(byte[] kept) {
    ViewDecoder view = new ViewDecoder();
    view.wrapAndApplyHeader(new UnsafeBuffer(kept), 0, new MessageHeaderDecoder());
    return ViewFrame.decodeKept(view);
  }

  /**
   * Decodes a frame whose variable-length data has not been read yet. Returns null if that data is
   * corrupt, which is harmless because the node resends its promise.
   */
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
