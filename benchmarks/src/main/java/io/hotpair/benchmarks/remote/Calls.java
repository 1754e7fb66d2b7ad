package io.hotpair.benchmarks.remote;

import io.hotpair.engine.process.CommandException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Sends requests to the hosts' agents, and waits for their replies. Thread-safe. */
final class Calls {
  /** Long enough to read or delete a large journal. A lost connection is noticed much sooner. */
  private static final long TIMEOUT_S = 600;

  private final Consumer<Message> out;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, CompletableFuture<Message.Reply>> pending = new ConcurrentHashMap<>();

  Calls(Consumer<Message> out) {
    this.out = out;
  }

  void call(Role role, Request request) {
    call(role, request, Boolean.class);
  }

  <T> T call(Role role, Request request, Class<T> resultType) {
    long id = ids.incrementAndGet();
    CompletableFuture<Message.Reply> future = new CompletableFuture<>();
    pending.put(id, future);
    out.accept(new Message.Call(id, role, request));
    Message.Reply late = new Message.Reply(id, true, "no reply within " + TIMEOUT_S + " s");
    Message.Reply reply = future.completeOnTimeout(late, TIMEOUT_S, TimeUnit.SECONDS).join();
    pending.remove(id);
    if (reply.hasFailed()) {
      throw new CommandException("on the host for " + role.title() + ": " + reply.text());
    }
    return MessageLines.fromJson(reply.text(), resultType);
  }

  void onReply(Message.Reply reply) {
    CompletableFuture<Message.Reply> future = pending.get(reply.id());
    if (future != null) {
      future.complete(reply);
    }
  }
}
