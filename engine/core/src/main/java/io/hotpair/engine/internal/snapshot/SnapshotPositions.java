package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.SnapshotVersions;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.kernel.state.sbe.ClosedSessionsDecoder;
import io.hotpair.engine.kernel.state.sbe.LinkBindingDecoder;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderDecoder;
import io.hotpair.engine.kernel.state.sbe.OutputStreamsDecoder;
import io.hotpair.engine.kernel.state.sbe.SessionStateDecoder;
import io.hotpair.engine.kernel.state.sbe.StateEndDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.LongArrayList;

/**
 * The sessions, the output positions and the rules version in the frames that precede the service's
 * state in a snapshot. The values do not change after the file has been read.
 */
public final class SnapshotPositions {
  final LongArrayList ids = new LongArrayList();
  final LongArrayList lasts = new LongArrayList();
  final LongArrayList closed = new LongArrayList();
  long outputs;
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final Map<Long, Long> streams;
  private final Map<Long, Long> streamEpochs = new HashMap<>();
  private final Map<Long, Long> linkEpochs = new HashMap<>();
  private final Map<Long, Long> linkClusters = new HashMap<>();
  private RuleVersions rules = RuleVersions.FIRST;
  private boolean isComplete;

  /** {@code streams} receives each stream's last number. A node passes null, to save its heap. */
  SnapshotPositions(Map<Long, Long> streams) {
    this.streams = streams;
  }

  /**
   * Reads the positions from a snapshot file. Only the frames that precede the service's state are
   * read.
   *
   * @throws io.hotpair.engine.kernel.state.SnapshotException if those frames are corrupt.
   */
  public static SnapshotPositions read(Path snapshot) throws IOException {
    SnapshotPositions positions = new SnapshotPositions(new HashMap<>());
    try (FrameReader reader = new FrameReader(LocalDisk.INSTANCE, snapshot)) {
      reader.next(); // the header
      try {
        while (!positions.isComplete && reader.next() == FrameKind.STATE) {
          positions.onFrame(reader);
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw reader.damaged(e.getMessage(), e);
      }
    }
    return positions;
  }

  void onFrame(FrameReader reader) {
    if (isComplete || reader.length() < MessageHeaderDecoder.ENCODED_LENGTH) {
      return;
    }
    header.wrap(reader.buffer(), reader.offset());
    int body = reader.offset() + MessageHeaderDecoder.ENCODED_LENGTH;
    if (header.templateId() == SessionStateDecoder.TEMPLATE_ID) {
      SessionStateDecoder session = new SessionStateDecoder();
      session.wrap(reader.buffer(), body, header.blockLength(), header.version());
      ids.addLong(session.sessionId());
      lasts.addLong(session.lastClientSequence());
      if (LinkSession.isLink(session.sessionId())) {
        linkEpochs.put(session.sessionId(), linkEpochOf(session, reader.length()));
      }
    } else if (header.templateId() == LinkBindingDecoder.TEMPLATE_ID) {
      LinkBindingDecoder binding = new LinkBindingDecoder();
      binding.wrap(reader.buffer(), body, header.blockLength(), header.version());
      linkClusters.put(binding.sessionId(), binding.clusterId());
    } else if (header.templateId() == ClosedSessionsDecoder.TEMPLATE_ID) {
      ClosedSessionsDecoder rows = new ClosedSessionsDecoder();
      rows.wrap(reader.buffer(), body, header.blockLength(), header.version());
      rows.sessions().forEach(row -> closed.addLong(row.closedId()));
    } else if (header.templateId() == OutputStreamsDecoder.TEMPLATE_ID) {
      OutputStreamsDecoder rows = new OutputStreamsDecoder();
      rows.wrap(reader.buffer(), body, header.blockLength(), header.version());
      for (OutputStreamsDecoder.StreamsDecoder row : rows.streams()) {
        outputs = Math.max(outputs, row.position());
        if (streams != null) {
          streams.put(row.streamId(), row.number());
          streamEpochs.put(row.streamId(), row.outputEpoch());
        }
      }
    } else if (header.templateId() == StateEndDecoder.TEMPLATE_ID) {
      StateEndDecoder end = new StateEndDecoder();
      end.wrap(reader.buffer(), body, header.blockLength(), header.version());
      rules = SnapshotVersions.of(end);
      isComplete = true;
    }
  }

  private static long linkEpochOf(SessionStateDecoder session, int frameLength) {
    int length = session.responseChannelLength();
    if (length < 0 || length > frameLength) { // SBE would allocate that much before any check
      throw new IllegalArgumentException("the channel of a link is longer than its frame");
    }
    return LinkSession.storedEpoch(session.responseChannel());
  }

  void forEachLink(StateSnapshot.LinkVisitor visitor) {
    linkEpochs.forEach((id, epoch) ->
        visitor.onLink(id, lastClientSequence(id), epoch, linkClusters.getOrDefault(id, 0L)));
  }

  public RuleVersions rules() {
    return rules;
  }

  /**
   * Returns the session's last applied client sequence number, or 0 if the session does not exist.
   */
  public long lastClientSequence(long sessionId) {
    int index = ids.indexOf(sessionId);
    return index < 0 ? 0 : lasts.getLong(index);
  }

  /** Returns the number of the last output on a stream, or 0 if there is none. */
  public long lastNumber(long streamId) {
    return streams.getOrDefault(streamId, 0L);
  }

  /** Returns the epoch of the last output on a stream, or 0 if there is none. */
  public long lastEpoch(long streamId) {
    return streamEpochs.getOrDefault(streamId, 0L);
  }

  /** Returns the epoch of the output after which a link continues, or 0 if it is unknown. */
  public long linkEpoch(long sessionId) {
    return linkEpochs.getOrDefault(sessionId, 0L);
  }

  /** Returns the id of the cluster to which a link is bound, or 0 if it is not bound. */
  public long linkCluster(long sessionId) {
    return linkClusters.getOrDefault(sessionId, 0L);
  }
}
