package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.sbe.MessageHeaderDecoder;
import io.hotpair.engine.kernel.state.sbe.OutputStreamsDecoder;
import io.hotpair.engine.kernel.state.sbe.SessionStateDecoder;
import io.hotpair.engine.kernel.state.sbe.StateEndDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The last client sequence of each session, and the last output number of each stream, as stored in
 * a snapshot. Only the start of the snapshot file is read.
 */
public final class SnapshotPositions {
  private final Map<Long, Long> sessions = new HashMap<>();
  private final Map<Long, Long> streams = new HashMap<>();

  private SnapshotPositions() {}

  /**
   * Reads the positions from a snapshot file. Only the frames that precede the service's state are
   * read.
   *
   * @throws io.hotpair.engine.kernel.state.SnapshotException if those frames are corrupt.
   */
  public static SnapshotPositions read(Path snapshot) throws IOException {
    SnapshotPositions positions = new SnapshotPositions();
    try (FrameReader reader = new FrameReader(snapshot)) {
      reader.next(); // the header
      try {
        while (reader.next() == FrameKind.STATE && positions.onFrame(reader)) {
          // until the service's first frame
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw reader.damaged(e.getMessage(), e);
      }
    }
    return positions;
  }

  private boolean onFrame(FrameReader reader) {
    MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reader.buffer(), reader.offset());
    int body = reader.offset() + MessageHeaderDecoder.ENCODED_LENGTH;
    if (header.templateId() == SessionStateDecoder.TEMPLATE_ID) {
      SessionStateDecoder session = new SessionStateDecoder();
      session.wrap(reader.buffer(), body, header.blockLength(), header.version());
      sessions.put(session.sessionId(), session.lastClientSequence());
    } else if (header.templateId() == OutputStreamsDecoder.TEMPLATE_ID) {
      OutputStreamsDecoder rows = new OutputStreamsDecoder();
      rows.wrap(reader.buffer(), body, header.blockLength(), header.version());
      rows.streams().forEach(row -> streams.put(row.streamId(), row.number()));
    }
    return header.templateId() != StateEndDecoder.TEMPLATE_ID;
  }

  /**
   * Returns the session's last applied client sequence number, or 0 if the session does not exist.
   */
  public long lastClientSequence(long sessionId) {
    return sessions.getOrDefault(sessionId, 0L);
  }

  /** Returns the number of the last output on a stream, or 0 if there is none. */
  public long lastNumber(long streamId) {
    return streams.getOrDefault(streamId, 0L);
  }
}
