package io.hotpair.engine.lab.drill.proof;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Checks that the journal order is consistent with real time. If operation B was offered after the
 * answer to operation A arrived, B must come after A in the journal.
 *
 * <p>{@link ReferenceRun} checks that each answer is correct for its operation's position in the
 * journal. Together, the two checks prove that a history is linearizable. The proof works for any
 * service, and needs no search for a valid order.
 */
public final class RealTimeOrder {
  /** Iterates over one client's operations in the journal's order. */
  private static final class Client {
    private final long sessionId;
    private final AnswerLog answers;
    private int position;
    private long sequence;

    Client(ClientHistory history) {
      sessionId = history.sessionId();
      answers = history.answers();
    }

    boolean advance() {
      boolean hasNext = position < answers.journalOrder().size();
      sequence = hasNext ? answers.journalOrder().getInt(position++) : 0;
      return hasNext;
    }

    long record() {
      return answers.recordOf(sequence);
    }

    long offeredAtNs() {
      return answers.sentAtNs(sequence);
    }

    boolean isAnsweredBefore(long atNs) {
      return answers.isAnswered(sequence) && answers.answeredAtNs(sequence) < atNs;
    }

    @Override
    public String toString() {
      return "operation " + sequence + " of session " + sessionId + " (record " + record() + ")";
    }
  }

  private RealTimeOrder() {}

  /**
   * Describes the first violation of real-time order, if any. Call this after the reference run has
   * matched the operations to their records.
   */
  public static Optional<String> violation(List<ClientHistory> clients) {
    PriorityQueue<Client> next = new PriorityQueue<>(Comparator.comparingLong(Client::record));
    clients.stream().map(Client::new).filter(Client::advance).forEach(next::add);
    long latestNs = Long.MIN_VALUE;
    String latest = "";
    while (!next.isEmpty()) {
      Client client = next.remove();
      if (client.isAnsweredBefore(latestNs)) {
        return Optional.of(latest + " was offered after the answer to " + client + " was received");
      }
      if (client.offeredAtNs() > latestNs) {
        latestNs = client.offeredAtNs();
        latest = client.toString();
      }
      if (client.advance()) {
        next.add(client);
      }
    }
    return Optional.empty();
  }
}
