package io.hotpair.engine.internal.wire;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.WireVersions;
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
    RegistrationRequest request = promise.request();
    Member newcomer = promise.newcomer();
    encoder
        .nodeId(request.nodeId())
        .newcomerId(newcomer == null ? NOBODY : newcomer.nodeId())
        .newcomerIncarnation(newcomer == null ? 0 : newcomer.incarnation())
        .processId(request.processId())
        .startedNs(request.startedNs())
        .incarnation(request.incarnation())
        .clusterId(request.clusterId())
        .registerId(promise.registerId())
        .silentNs(promise.silentNs())
        .opening(request.opening())
        .operationMaxLength(request.configuration().operationMaxLength())
        .sessionWindow(request.configuration().sessionWindow())
        .digestInterval(request.configuration().digestInterval());
    int room = maxBodyLength - PromiseEncoder.BLOCK_LENGTH - PromiseEncoder.keptHeaderLength();
    Member own = ownRegistration(request);
    List<ProcessRegistration> registrations = new ArrayList<>(promise.kept().registrations());
    registrations.removeIf(registration -> registration.member().equals(own));
    registrations.add(0, new ProcessRegistration(own, request.storage()));
    MutableDirectBuffer kept = new ExpandableArrayBuffer();
    int length = encode(kept, promise.kept().with(registrations), own);
    while (length > room && registrations.size() > 1) {
      registrations.remove(registrations.size() - 1);
      length = encode(kept, promise.kept().with(registrations), own);
    }
    encoder.putKept(kept, 0, length);
  }

  /**
   * Returns the node id and incarnation under which the frame lists the sender's own registration.
   * An unregistered process is listed with incarnation -1.
   */
  private static Member ownRegistration(RegistrationRequest request) {
    return new Member(
        request.nodeId(), request.incarnation() == 0 ? NOBODY : request.incarnation());
  }

  /** Encodes a stored view as a View frame with its header, and returns the frame's length. */
  public static int encode(MutableDirectBuffer buffer, StoredView kept, Member target) {
    ViewEncoder view = new ViewEncoder();
    view.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    ViewFrame.encode(view, kept, target, 0, 0, 0);
    int length = MessageHeaderEncoder.ENCODED_LENGTH + view.encodedLength();
    buffer.checkLimit(length); // The buffer grows only up to the last field set.
    return length;
  }

  /** Decodes a view written by {@link #encode(MutableDirectBuffer, StoredView, Member)}. */
  public static StoredView decode(byte[] kept) {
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
    StoredView kept = decode(bytes);
    RegistrationRequest request =
        new RegistrationRequest(
            decoder.nodeId(),
            decoder.processId(),
            decoder.startedNs(),
            decoder.incarnation(),
            decoder.clusterId(),
            decoder.registerId(),
            decoder.opening(),
            kept.view().version(),
            Position.START,
            new ClusterConfiguration(
                decoder.operationMaxLength(), decoder.sessionWindow(), decoder.digestInterval()),
            WireVersions.UNKNOWN,
            null,
            false,
            kept.timeline(),
            NodeDetails.NONE);
    Member own = ownRegistration(request);
    StorageIdentity storage = kept.storage(own);
    if (storage == null) {
      return null;
    }
    List<ProcessRegistration> registrations = new ArrayList<>(kept.registrations());
    registrations.removeIf(registration -> registration.member().incarnation() == NOBODY);
    return new Promise(
        request.at(storage),
        decoder.registerId(),
        decoder.silentNs(),
        kept.with(registrations),
        decoder.newcomerId() == NOBODY
            ? null
            : new Member(decoder.newcomerId(), decoder.newcomerIncarnation()));
  }
}
