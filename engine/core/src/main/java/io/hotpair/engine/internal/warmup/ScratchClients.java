package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The clients and subscribers that load a scratch cluster. They send one batch of operations at a
 * time. Not thread-safe.
 */
public final class ScratchClients implements AutoCloseable {
  /** A network error in a scratch cluster matters only if it stalls the warm-up. */
  private static final ErrorHandler IGNORE = error -> {};

  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);
  private static final int BATCHES_PER_STREAM = 256;

  /**
   * A scratch cluster has room for few sessions. The operations of further senders are left out.
   */
  private static final int MAX_SENDERS = 12;

  /** Each key needs a media driver, which takes about 50 MB of the real node's memory. */
  private static final int MAX_KEYS = 2;

  private final Settings settings;
  private final OperationGenerator generator;
  private final int maxLength;
  private final SplittableRandom random = new SplittableRandom(1);
  private final ExpandableArrayBuffer generated = new ExpandableArrayBuffer();
  private final UnsafeBuffer wrapped = new UnsafeBuffer(0, 0);
  private final List<HotpairClient> clients = new ArrayList<>();
  private final List<StreamFollower> subscribers = new ArrayList<>();
  private Iterator<String> untriedStreams = Collections.emptyIterator();
  private ScratchIngress inProcess;
  private AsyncClient asyncClient;
  private CompletableFuture<?> lastFuture = CompletableFuture.completedFuture(null);
  private int batches;

  /**
   * The generator's senders, and whom the scratch cluster sees instead. Empty until the generator
   * names one.
   */
  private final Map<Sender, Sender> senders = new HashMap<>();

  private final SenderClients senderClients;

  /**
   * The index of the sending client, or the number of clients for the one other kind of session.
   */
  private int turn;

  private int unsent;

  /** The length of the generated operation that has not been sent yet, or 0. */
  private int length;

  private Sender sender;
  private long operations;
  private long bytes;

  /** Prepares the clients without connecting them. */
  public ScratchClients(Settings settings, OperationGenerator generator) {
    this.settings = settings.with(Setting.THREADS, ThreadingMode.SHARED);
    this.generator = generator;
    senderClients =
        new SenderClients(
            this.settings,
            true,
            SenderClients.TakenName.YIELD,
            new SenderClients.Listener() {},
            IGNORE);
    maxLength = settings.getInt(Setting.OPERATION_MAX_LENGTH);
  }

  /**
   * Connects what it takes to warm up a node: one client, and a subscriber if there are streams.
   */
  public void connectForNode(List<String> streams) {
    connect(new Answers());
    untriedStreams = streams.iterator();
    trySubscribeToNextStream();
  }

  /** One stream runs all the code, but only if the service publishes on it. */
  private void trySubscribeToNextStream() {
    if (untriedStreams.hasNext()) {
      CloseHelper.quietCloseAll(subscribers);
      subscribers.clear();
      subscribe(untriedStreams.next(), output -> {});
    }
  }

  /** Adds an in-process session on the primary, or replaces it after a failover. */
  public void connectInProcess(Function<InProcessAnswers, InProcessIngress> primary) {
    CloseHelper.quietClose(inProcess);
    inProcess = ScratchIngress.open(primary);
  }

  /**
   * Connects what it takes to warm up a client program. Each kind of listener has three classes,
   * because the compiler specializes a call for up to two classes. The program's own listener would
   * then invalidate the compiled code.
   */
  public void connectForClient(String stream) {
    connect(new Answers());
    connect(new Answers() {});
    asyncClient =
        AsyncClient.connect(new AsyncClientContext().settings(settings).errorHandler(IGNORE));
    subscribe(stream, output -> output.buffer().getByte(output.offset()));
    subscribe(stream, output -> output.length());
    subscribe(stream, output -> output.number());
  }

  private void connect(AnswerListener listener) {
    clients.add(
        HotpairClient.connect(
            new ClientContext().settings(settings).listener(listener).errorHandler(IGNORE)));
  }

  private void subscribe(String stream, OutputListener listener) {
    subscribers.add(
        StreamFollower.follow(
            new FollowerContext()
                .settings(settings)
                .streamName(stream)
                .listener(listener)
                .errorHandler(IGNORE)));
  }

  /** Starts a batch of operations on the next client. */
  public void startBatch(int count) {
    if (++batches % BATCHES_PER_STREAM == 0
        && untriedStreams.hasNext()
        && subscribers.get(0).number() == 0) {
      trySubscribeToNextStream();
    }
    // Sizes repeat in powers of two, so a fixed rotation would give one session all the bursts.
    turn = random.nextInt(clients.size() + (asyncClient == null && inProcess == null ? 0 : 1));
    unsent = count;
  }

  /**
   * Sends what it can of the batch, and receives answers and outputs.
   *
   * @return whether the whole batch has been answered.
   * @throws RuntimeException if the generator fails, or a session is lost.
   */
  public boolean poll() {
    while (unsent > 0 && trySend()) {
      operations++;
      bytes += length;
      length = 0;
      unsent--;
    }
    senderClients.poll();
    // The service may close the anonymous session once the senders' sessions have replaced it.
    for (int i = 0; senders.isEmpty() && i < clients.size(); i++) {
      clients.get(i).poll();
    }
    for (int i = 0; i < subscribers.size(); i++) {
      subscribers.get(i).poll();
    }
    return unsent == 0 && isAnswered();
  }

  private boolean isAnswered() {
    boolean isAnswered =
        senderClients.isAnswered()
            && lastFuture.isDone()
            && (inProcess == null || inProcess.isAnswered());
    for (int i = 0; i < clients.size(); i++) {
      isAnswered &= clients.get(i).unanswered() == 0;
    }
    return isAnswered;
  }

  private boolean trySend() {
    if (length == 0) {
      length = generate();
      sender = generator.sender();
    }
    if (!senders.isEmpty() || !sender.equals(Sender.ANONYMOUS)) {
      return trySendAsSender();
    }
    if (turn == clients.size() && inProcess != null) {
      return inProcess.trySend(generated, length);
    }
    if (turn == clients.size()) {
      lastFuture = asyncClient.submit(Arrays.copyOf(generated.byteArray(), length), ANSWER_TIMEOUT);
      return true;
    }
    // Programs pass buffers of both classes.
    wrapped.wrap(generated.byteArray());
    return clients.get(turn).offer(turn == 0 ? generated : wrapped, 0, length) > 0;
  }

  private boolean trySendAsSender() {
    if (!senders.containsKey(sender)) {
      if (senders.size() == MAX_SENDERS || !hasRoomForKey()) {
        return true;
      }
      if (!isAnswered()) {
        return false;
      }
      senders.put(sender, register());
    }
    return senderClients.offer(senders.get(sender), generated, 0, length) > 0;
  }

  private boolean hasRoomForKey() {
    List<String> keys = senders.values().stream().map(Sender::clientKey).distinct().toList();
    return keys.size() < MAX_KEYS || keys.contains(sender.clientKey());
  }

  /**
   * A sender gets its key only if the real cluster has client keys, because keys change the data
   * path.
   */
  private Sender register() {
    if (settings.get(Setting.CLIENT_KEYS).isEmpty()) {
      return Sender.named(sender.name());
    }
    try {
      SenderKeys.create(settings, sender);
      return sender;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int generate() {
    int next = generator.next(random, generated);
    if (next < 1 || next > maxLength || next > generated.capacity()) {
      throw new IllegalArgumentException(
          "the generator returned a length of " + next + ", but must return 1 to " + maxLength);
    }
    return next;
  }

  /** Returns the number of operations sent. */
  public long operations() {
    return operations;
  }

  /** Returns the total length of the operations sent. */
  public long bytes() {
    return bytes;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(subscribers);
    CloseHelper.quietCloseAll(clients);
    CloseHelper.quietCloseAll(asyncClient, inProcess, senderClients);
  }

  private static class Answers implements AnswerListener {
    @Override
    public void onAnswer(
        long clientSequence,
        long sequence,
        int nodeId,
        DirectBuffer buffer,
        int offset,
        int length) {}

    @Override
    public void onSessionLost(String reason) {
      throw new IllegalStateException("the scratch session has ended: " + reason);
    }
  }
}
