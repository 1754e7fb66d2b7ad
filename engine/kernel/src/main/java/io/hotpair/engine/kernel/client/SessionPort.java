package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.PositionRequest;
import io.hotpair.engine.kernel.state.NameRequest;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The network, as a {@link ClientSession} needs it. Messages go to all nodes. A method returns
 * false if it has sent nothing. The messages of the other methods wait for room in a full stream.
 */
public interface SessionPort extends ClusterPort {
  /**
   * Prepares the streams for the cluster's configuration, including the stream to an observer, if
   * any.
   */
  void prepare(SessionConfig config, int observerId);

  void openSession(long sessionId);

  void closeSession(long sessionId);

  void keepAlive(long sessionId);

  /**
   * Asks a working primary to respond, or to close the session if it lacks an operation up to the
   * client sequence {@code answered}.
   */
  void probe(long sessionId, long answered);

  /** Asks for the checksums of the latest operations under the session's name. */
  void requestChecksums(long sessionId);

  /** Asks the nodes to report if the session has ended. */
  void check(long sessionId);

  void name(long sessionId, NameRequest request);

  boolean offer(long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length);

  /** Acknowledges all answers up to a client sequence, and names the node that answered first. */
  boolean acknowledge(long sessionId, long clientSequence, int nodeId);

  /** Like {@link #acknowledge}, for all sessions on the stream, up to a record. */
  boolean acknowledgeStream(long sessionId, long sequence, int nodeId);

  /**
   * Sends a query that needs a state of at least the given sequence number. It asks for a position
   * unless {@code wanted} is null.
   */
  boolean query(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      @Nullable PositionRequest wanted,
      DirectBuffer buffer,
      int length);

  boolean queryLinearizable(
      long sessionId, long number, boolean isAgain, DirectBuffer buffer, int length);

  /** Sends a query to the observer only. */
  boolean queryObserver(
      long sessionId,
      long number,
      long atLeast,
      @Nullable PositionRequest wanted,
      DirectBuffer buffer,
      int length);

  /** Returns the total number of bytes sent. */
  long position();

  /** Returns how many bytes may be sent ahead of a slow node without that node losing data. */
  long reach();

  /** Returns the limit that this session shares with the others on its stream. */
  SendLimit sendLimit();

  /** Returns the acknowledgements that this session shares with the others on its stream. */
  StreamAcks streamAcks();
}
