package com.example.helpdesk;

import static java.util.stream.Collectors.joining;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.NavigableMap;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A service that is deliberately unlike the samples. Its state and its pending timers only grow,
 * one timer repeats for ever, and some answers exceed 100 KB. It parses text, allocates, throws on
 * bad input, logs to both standard streams, has no digest, and needs an injected dependency.
 */
public final class HelpDesk implements ReplicatedService {
  private static final Logger LOG = Logger.getLogger(HelpDesk.class.getName());
  private static final long REPORT_TIMER = Long.MIN_VALUE;
  private static final long REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final int PAGE = 1000;
  private static final int CUSTOMERS = 500;

  private final Escalation escalation;
  private final NavigableMap<Long, String> tickets = new TreeMap<>();
  private ServiceContext context;
  private Outputs outputs;

  /** Finds the dependency as frameworks do, through the thread's context class loader. */
  public HelpDesk() {
    this(ServiceLoader.load(Escalation.class).findFirst().orElseThrow());
  }

  public HelpDesk(Escalation escalation) {
    this.escalation = escalation;
  }

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = context.outputs("reports");
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    String command =
        operation.buffer().getStringWithoutLengthUtf8(operation.offset(), operation.length());
    String[] words = command.split(" ", 2);
    String result =
        switch (words[0]) {
          case "open" -> open(words[1], operation.timestampNs());
          case "close" -> context.cancelTimer(Long.parseLong(words[1])) ? "closed" : "not open";
          case "show" -> tickets.getOrDefault(Long.parseLong(words[1]), "");
          case "list" ->
              tickets.descendingMap().values().stream().limit(PAGE).collect(joining("\n"));
          default -> throw new IllegalArgumentException(command);
        };
    return answer.putStringWithoutLengthUtf8(0, result);
  }

  private String open(String text, long nowNs) {
    long ticket = tickets.size();
    tickets.put(ticket, text);
    context.scheduleTimer(ticket, nowNs + escalation.delayOf(ticket).toNanos());
    if (ticket == 0) {
      context.scheduleTimer(REPORT_TIMER, nowNs + REPORT_INTERVAL_NS);
    } else if (ticket % PAGE == 0) {
      LOG.info("help desk: opened ticket " + ticket);
      System.out.println("help desk: ticket " + ticket + " at " + System.nanoTime());
    }
    return "opened " + ticket;
  }

  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    return answer.putStringWithoutLengthUtf8(0, "invalid command");
  }

  @Override
  public void onTimer(long id, long nowNs) {
    if (id == REPORT_TIMER) {
      outputs.toStream(1, outputs.buffer().putIntAscii(0, tickets.size()));
      context.scheduleTimer(REPORT_TIMER, nowNs + REPORT_INTERVAL_NS);
    } else {
      String text = tickets.merge(id, " (escalated)", String::concat);
      outputs.toOwner(id % CUSTOMERS, outputs.buffer().putStringWithoutLengthUtf8(0, text));
    }
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    MutableDirectBuffer frame = new ExpandableArrayBuffer();
    tickets.values().forEach(text -> output.frame(frame, 0, frame.putStringUtf8(0, text)));
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    tickets.clear();
    SnapshotOutput reader =
        (frame, offset, length) -> tickets.put((long) tickets.size(), frame.getStringUtf8(offset));
    while (input.poll(reader)) {
      // each frame is one ticket
    }
  }
}
