package io.hotpair.engine.events;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * What is refused or degraded right now. An event says that something happened; a notice says that
 * something is wrong, until it is not. Where an operator should act, or wonder, raise one beside
 * the event:
 *
 * <pre>{@code
 * log.notices().raise("disk", "only 12 MiB are free in /var/lib/hotpair, 1 GiB is needed: nothing"
 *     + " is taken from clients until some is freed");
 * log.notices().clear("disk");
 * }</pre>
 *
 * <p>The text is one sentence that names what was found, what was expected and the way out. It is
 * told once, however often it is raised, and again if the condition ended and came back, or if the
 * text is another one: so leave out what changes all the time, such as a count. What belongs to a
 * node or a file has that in its key ({@code node.1}).
 *
 * <p>Serving commands say each notice on standard error, and {@code hotpair status} shows those
 * that hold. In a program that embeds a replica they are lines of the event log and nothing else,
 * unless it listens. Any thread may raise and clear; neither waits for a disk or a reader, but both
 * allocate.
 */
public final class Notices {
  /**
   * What ends by itself within this time need not be told: for conditions that every ordinary start
   * or restart passes through.
   */
  public static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(5);

  /** How long a {@link #report reported} incident stays listed after it last happened. */
  private static final long INCIDENT_NS = TimeUnit.MINUTES.toNanos(1);

  private final Map<String, Condition> conditions = new LinkedHashMap<>();
  private final List<Notice> ended = new ArrayList<>();
  private final List<NoticeListener> listeners = new CopyOnWriteArrayList<>();

  private static final class Condition {
    private final Notice notice;
    private final long dueNs;
    private boolean isTold;
    private boolean isIncident;
    private long expiresNs;

    private Condition(Notice notice, long dueNs) {
      this.notice = notice;
      this.dueNs = dueNs;
    }
  }

  /** Creates one without notices. */
  public Notices() {}

  /**
   * Adds a listener for what is told from now on.
   *
   * @param listener that hears of it.
   */
  public void listen(NoticeListener listener) {
    listeners.add(listener);
  }

  /**
   * A condition holds. Nothing happens if that was said, in these words, and not cleared.
   *
   * @param key of the condition.
   * @param text one sentence: what was found, what was expected, the way out.
   */
  public void raise(String key, String text) {
    raise(key, text, 0);
  }

  /**
   * A condition holds, which is worth telling only if it lasts.
   *
   * @param key of the condition.
   * @param text one sentence: what was found, what was expected, the way out.
   * @param lastingNs how long it has to last, such as {@link #SETTLING_NS}.
   */
  public synchronized void raise(String key, String text, long lastingNs) {
    Notice notice = new Notice(key, text.replaceAll("\\s*[\\r\\n]+\\s*", " "));
    Condition condition = conditions.get(key);
    if (condition == null || !condition.notice.equals(notice)) {
      conditions.put(key, new Condition(notice, System.nanoTime() + lastingNs));
    }
  }

  /**
   * Raises a notice about an incident that has no observable end, such as an exception. The notice
   * clears itself one minute after the last report. Until then it keeps its first text, so an
   * incident that repeats does not flood the listeners.
   *
   * @param key of the incident.
   * @param text what happened, its impact, and the remedy.
   * @return true if the notice is new, false if it was only extended.
   */
  public synchronized boolean report(String key, String text) {
    boolean isNew = !conditions.containsKey(key);
    if (isNew) {
      raise(key, text);
    }
    Condition condition = conditions.get(key);
    condition.isIncident = true;
    condition.expiresNs = System.nanoTime() + INCIDENT_NS;
    return isNew;
  }

  /**
   * A condition holds no longer; nothing happens if it did not.
   *
   * @param key of the condition.
   */
  public synchronized void clear(String key) {
    Condition condition = conditions.remove(key);
    if (condition != null && condition.isTold) {
      ended.add(condition.notice);
    }
  }

  /**
   * What was told and still holds.
   *
   * @return the notices, the oldest condition first.
   */
  public synchronized List<Notice> current() {
    return conditions.values().stream()
        .filter(condition -> condition.isTold)
        .map(condition -> condition.notice)
        .toList();
  }

  /**
   * Tells the listeners what there is to tell. The event log does so all the time.
   *
   * @param nowNs of {@link System#nanoTime()}.
   */
  public void tell(long nowNs) {
    List<Notice> over = List.of();
    List<Notice> begun = List.of();
    synchronized (this) {
      if (!conditions.isEmpty()) {
        clearExpired(nowNs);
      }
      if (!ended.isEmpty()) {
        over = List.copyOf(ended);
        ended.clear();
      }
      if (!conditions.isEmpty()) {
        begun = takeDue(nowNs);
      }
    }
    over.forEach(notice -> publish(notice, true));
    begun.forEach(notice -> publish(notice, false));
  }

  private void publish(Notice notice, boolean isOver) {
    for (NoticeListener listener : listeners) {
      try {
        listener.onNotice(notice, isOver);
      } catch (Throwable e) {
        report(
            "callback.noticeListener",
            "CALLBACK_FAILED: A NoticeListener threw "
                + e
                + ". It may have missed notices, which are still in the event log. The process"
                + " keeps running. Fix the listener.");
      }
    }
  }

  private void clearExpired(long nowNs) {
    for (Iterator<Condition> each = conditions.values().iterator(); each.hasNext(); ) {
      Condition condition = each.next();
      if (condition.isIncident && condition.isTold && nowNs - condition.expiresNs >= 0) {
        each.remove();
        ended.add(condition.notice);
      }
    }
  }

  private List<Notice> takeDue(long nowNs) {
    List<Notice> due = new ArrayList<>();
    for (Condition condition : conditions.values()) {
      if (!condition.isTold && nowNs - condition.dueNs >= 0) {
        condition.isTold = true;
        due.add(condition.notice);
      }
    }
    return due;
  }
}
