package io.hotpair.engine.kernel.model;

import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.record.PackLayout;

/**
 * The fixed sizes and thresholds, with their values in production. They are no settings. Only the
 * simulator and tests choose other values, because a short run reaches few of the real ones.
 */
public enum Capacity {
  // The ring and the pipeline.

  /** The initial size of a slot, which is small so that the ring stays in the CPU cache. */
  SLOT_BYTES(256),

  /** The length of a run of a client's operations in the ring. */
  RUN_BYTES(PackLayout.MAX_LENGTH),

  /** The length of a batch of records, unless a datagram is shorter. */
  BATCH_BYTES(PackLayout.MAX_LENGTH),

  /** The waiting records that share a timestamp, about a microsecond of work. */
  RECORDS_PER_CLOCK_READ(16),

  /** This many records do not wait for the previous fsync, so that a heavy load keeps all busy. */
  FSYNC_GROUP_RECORDS(64),

  /** Bounds the time of a duty cycle with a very large ring. */
  COMMITS_PER_CYCLE(4096),

  /** From this many committed records on, longer turns save more than the answers lose. */
  APPLY_BACKLOG(128),

  /** The latest digests that a node keeps for comparison. */
  KEPT_DIGESTS(64),

  /** The digests in a node's directory at which they are thinned, at least 4. */
  STORED_DIGESTS(1 << 15),

  /** The memory for a replay's outputs that differ from the log, until a stored digest decides. */
  HELD_OUTPUT_BYTES(16 << 20),

  /** If many timers expire together, an operation waits behind only this many of them. */
  TIMERS_IN_FLIGHT(512),

  /** The initial size of the queue of an in-process client, or of the timers. */
  PRODUCER_QUEUE_BYTES(1 << 14),

  /** The size up to which such a queue grows. */
  PRODUCER_QUEUE_MAX_BYTES(1 << 22),

  /** The records that one duty cycle takes from in-process clients. */
  PRODUCED_PER_CYCLE(1024),

  /** Polling a few empty queues is cheaper than scheduling them again for each record. */
  IDLE_PRODUCERS(16),

  /** The entries in the index of the ring's requests. */
  WAITING_REQUESTS(1 << 18),

  /** Bounds the time of one lookup with a very large ring. Later lookups index the rest. */
  REQUESTS_INDEXED_PER_CALL(8192),

  // Sessions.

  /**
   * The pending operations that a new primary sequences before it sends their answers. Its code is
   * still cold, so one large batch would make hundreds of clients wait for the first answer.
   */
  DRAINED_PER_CYCLE(32),

  /** The sequenced messages that a standby removes from its pending queue in one duty cycle. */
  TRIMMED_PER_CYCLE(4096),

  /**
   * How long a client's message may wait on a standby before it is relayed to the primary. This is
   * much longer than normal replication takes, and much shorter than a client's timeout.
   */
  RELAY_DELAY_NS(10_000_000),

  /**
   * The pending messages that a standby examines for relaying at a time, so that it does not delay
   * acks and heartbeats.
   */
  RELAY_SCAN(512),

  /** The relayed messages that the primary takes in one duty cycle. */
  RELAYED_PER_CYCLE(512),

  /**
   * The clients whose request for a session a standby tracks for relaying. The same number may wait
   * for a session name.
   */
  RELAYED_OPENINGS(1024),

  /** The size of the queue that takes the clients' acknowledgements to the apply thread. */
  ANSWER_ACK_BYTES(1 << 14),

  /**
   * The back-pressured messages that a session keeps: a client's window of queries, and a few more.
   */
  REFUSED_MESSAGES(264),

  /** How long such a message is kept. A client that still waits then repeats its request. */
  REFUSED_KEEP_NS(5_000_000_000L),

  /**
   * A client's unanswered queries, a power of two. A node remembers as many failed ones, so a
   * client must never have a larger value than a node.
   */
  QUERY_WINDOW(256),

  /** The clients whose refusal waits for their channel to connect. */
  REFUSED_CLIENTS(128),

  /** The clients without a session that are told why they wait. */
  NOTIFIED_CLIENTS(64),

  /** The addresses that clients have stated, and that the apply thread has yet to compare. */
  STATED_ADDRESSES(1024),

  /** The overdue operations that a client sends again in one poll. */
  RESENT_PER_POLL(256),

  // Replicated state. Changing a value needs a new rules version.

  /** The size of one session's cached answers. The latest answer is kept even if it is longer. */
  REPLY_CACHE_BYTES(16 << 20),

  /** The size of the cached answers of all sessions and names. */
  REPLY_BUDGET_BYTES(256 << 20),

  /** The closed sessions that are remembered. That covers hours if a few close per second. */
  CLOSED_SESSIONS(1 << 15),

  /** The names of sessions. */
  SESSION_NAMES(SessionName.MAX_NAMES),

  /** The closed sessions or output streams in one frame of a snapshot. */
  SNAPSHOT_IDS_PER_FRAME(4096),

  /**
   * The distance between a stream's marks, a power of two. Each output points to the previous mark,
   * which speeds up the backward search for an old output.
   */
  MARK_INTERVAL(1024),

  // Catch-up and snapshots.

  /** The frames that the primary sends to one replica in a duty cycle. */
  CATCH_UP_FRAMES_PER_CYCLE(512),

  /**
   * How long an idle journal cursor stays open for a standby's next request. Opening one stalls the
   * primary for milliseconds, and a standby that is short of CPU sends several requests per second.
   */
  CATCH_UP_IDLE_NS(10_000_000_000L),

  /**
   * How long the primary keeps records for a silent replica, which may restart and resume its
   * transfer.
   */
  CATCH_UP_HOLD_NS(30_000_000_000L),

  /** The time between two of a link's confirmations that release further outputs. */
  LINK_CONFIRMATION_NS(1_000_000_000L),

  /** The length of a snapshot's chunk. It fills six signed datagrams at the default MTU. */
  SNAPSHOT_CHUNK_BYTES(7_992),

  /** The chunks that the primary sends to one replica in a duty cycle. */
  SNAPSHOT_CHUNKS_PER_CYCLE(4),

  /** How long the primary keeps a snapshot open for the next request. */
  SNAPSHOT_IDLE_NS(5_000_000_000L),

  /** The least range of a snapshot that a replica requests. */
  SNAPSHOT_WINDOW_BYTES(256 << 10),

  /**
   * A low estimate of the cost of sending or replaying one record, expressed in snapshot bytes. The
   * value is less than half of a record's size in the journal.
   */
  SNAPSHOT_BYTES_PER_RECORD(64),

  /** The least number of outputs that a joining replica requests. */
  OUTPUT_WINDOW(1024),

  /** The steps in which copied outputs enter the output log, and are freed. */
  INSTALL_STEPS(32),

  /** What the journal and the output log each keep however full their disk is (E3). */
  LEAST_HISTORY_BYTES(512 << 20),

  /** Bounds the snapshots that are kept only for replays, so that listing them stays fast. */
  HISTORY_SNAPSHOTS(256),

  /**
   * The bytes of a snapshot between two fsyncs. A larger backlog would delay the journal's fsyncs
   * by milliseconds.
   */
  SNAPSHOT_FSYNC_BYTES(256 << 10),

  /** The records that the second instance replays before its thread runs its other tasks. */
  SNAPSHOT_STEP_RECORDS(1 << 16),

  // Outputs.

  /** The length of a pack of outputs, unless a datagram is shorter. */
  OUTPUT_PACK_BYTES(PackLayout.MAX_LENGTH),

  /**
   * The latest packs of all streams, a power of two. That holds the outputs of several session
   * windows of orders, which can arrive in one burst.
   */
  PACK_SLAB_BYTES(2 << 20),

  /**
   * The outputs that one duty cycle sends to all subscribers. The apply thread may also send the
   * heartbeats, which a burst to a thousand subscribers would otherwise delay beyond the
   * failure-detection timeout.
   */
  OUTPUTS_PER_CYCLE(4096),

  /** How long a node keeps a silent subscriber. A live one reports once a second. */
  SUBSCRIBER_SILENCE_NS(5_000_000_000L),

  /** Bounds the walk through the packs, which many returning subscribers take in one duty cycle. */
  OUTPUTS_FROM_PACKS(4096),

  /** The outputs that are read for one lagging subscriber in a turn. */
  LAGGING_READS_PER_TURN(256),

  /** Up to this many of a lagging subscriber's outputs are read one by one, and not in a scan. */
  LAGGING_SINGLE_READS(64),

  /**
   * The outputs that a feed reads past for a subscriber that is ahead. A search is faster beyond.
   */
  LAGGING_SKIPPED(1 << 16),

  /**
   * A lagging subscriber returns this close to the end of the log, where the slab is likely to have
   * its outputs.
   */
  LAGGING_NEAR_END(512),

  /** A step back costs as much as reading this many outputs, because the log's index is sparse. */
  READS_PER_SEEK(128),

  /** The outputs that a search reads in one turn. Each needs a seek, which may reach the disk. */
  SEARCH_READS_PER_TURN(32),

  /** The latest outputs that a subscriber compares with another node's copies, a power of two. */
  COMPARED_OUTPUTS(1024),

  // Links.

  /** The frames that a link takes in one duty cycle. */
  LINK_FRAMES_PER_POLL(512),

  /** The outputs that a link may save up while a joining node slows it. */
  LINK_BURST(512),

  /**
   * A link's samples are at least this fraction of its backlog apart. Their distances therefore
   * grow geometrically, and even the longest log has fewer than 3,000 of them.
   */
  LINK_HOLD_STEPS(64),

  /** A link that keeps up reaches a sample sooner than this, and so needs no search. */
  LINK_SEARCH_NS(3_000_000_000L);

  private final long production;

  Capacity(long production) {
    this.production = production;
  }

  public long production() {
    return production;
  }
}
