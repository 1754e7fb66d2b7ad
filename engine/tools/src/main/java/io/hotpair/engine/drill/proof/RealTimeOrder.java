package io.hotpair.engine.drill.proof;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Whether the journal's order is one that clients could see: what was offered after an answer was
 * heard lies behind it. The {@link ReferenceRun} shows that each answer is right for its place in
 * that order. Both together make a history linearizable, whatever the service; no order has to be
 * searched for.
 */
public final class RealTimeOrder {
  /** Goes through the recorded operations of one client, which lie in its order. */
  private static final class Client {
    private final long sessionId;
    private final AnswerLog answers;
    private long sequence;

    Client(ClientHistory history) {
      sessionId = history.sessionId();
      answers = history.answers();
    }

    boolean advance() {
      do {
        sequence++;
      } while (sequence <= answers.capacity() && answers.recordOf(sequence) == 0);
      return sequence <= answers.capacity();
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

  /** What lies before an operation though it was offered after that one's answer; once recorded. */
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
