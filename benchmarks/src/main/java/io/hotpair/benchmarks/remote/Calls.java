package io.hotpair.benchmarks.remote;

import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Sends requests to the hosts' agents, and waits for their replies. Thread-safe. */
final class Calls {
  /** Long enough to read or delete a large journal. A lost connection is noticed much sooner. */
  private static final long TIMEOUT_S = 300;

  private final Consumer<Message> out;
  private final Consumer<Throwable> onStall;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, Message.Reply> replies = new ConcurrentHashMap<>();

  /** {@code onStall} must end the benchmark, because all later calls would stall too. */
  Calls(Consumer<Message> out, Consumer<Throwable> onStall) {
    this.out = out;
    this.onStall = onStall;
  }

  void call(Role role, Request request) {
    call(role, request, Boolean.class);
  }

  <T> T call(Role role, Request request, Class<T> resultType) {
    return call(role, request, resultType, () -> {});
  }

  <T> T call(Role role, Request request, Class<T> resultType, Runnable whileWaiting) {
    long id = ids.incrementAndGet();
    out.accept(new Message.Call(id, role, request));
    try {
      if (!Polling.until(() -> replies.containsKey(id), TIMEOUT_S, 1, whileWaiting::run)) {
        onStall.accept(
            new CommandException("the host for " + role.title() + " has stalled. Check its disk"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", e);
    }
    Message.Reply reply = replies.remove(id);
    if (reply.hasFailed()) {
      throw new CommandException("on the host for " + role.title() + ": " + reply.text());
    }
    return MessageLines.fromJson(reply.text(), resultType);
  }

  void onReply(Message.Reply reply) {
    replies.put(reply.id(), reply);
  }
}
