package io.hotpair.engine.process.standalone;

import io.hotpair.engine.service.ReplicatedService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds the callbacks that a service implements, but that a tool has never called. Thread-safe. */
public final class CallbackCoverage {
  public static final String ON_QUERY = "onQuery";
  public static final String WRITE_SNAPSHOT = "writeSnapshot";
  public static final String READ_SNAPSHOT = "readSnapshot";

  private static final List<String> CALLBACKS =
      List.of(
          "onOperation",
          "onFailedOperation",
          ON_QUERY,
          "onTimer",
          "onSessionOpen",
          "onSessionNamed",
          "onSessionClose",
          "onRulesVersion",
          "onSkipped",
          "onHistoryLoss",
          "onHistoryLossSkipped",
          WRITE_SNAPSHOT,
          READ_SNAPSHOT);

  private final Set<Class<?>> types = ConcurrentHashMap.newKeySet();
  private final Set<String> reached = ConcurrentHashMap.newKeySet();

  /** Returns an instance that passes each call on to the service. Discard the service itself. */
  public ReplicatedService watch(ReplicatedService service) {
    include(service.getClass());
    return new CoveredService(service, this);
  }

  /** Adds the callbacks of a service that runs in another process. */
  public CallbackCoverage include(Class<?> type) {
    types.add(type);
    return this;
  }

  public void reach(String callback) {
    if (!reached.contains(callback)) { // adding would take a lock
      reached.add(callback);
    }
  }

  public void add(CallbackCoverage other) {
    types.addAll(other.types);
    reached.addAll(other.reached);
  }

  public List<String> reached() {
    return List.copyOf(reached);
  }

  public List<String> unreached() {
    return CALLBACKS.stream()
        .filter(name ->
            !reached.contains(name) && types.stream().anyMatch(type -> overrides(type, name)))
        .toList();
  }

  private static boolean overrides(Class<?> type, String name) {
    try {
      return Stream.of(type.getMethods())
          .anyMatch(
              it -> it.getName().equals(name) && it.getDeclaringClass() != ReplicatedService.class);
    } catch (LinkageError e) {
      return true; // another method may refer to an optional library
    }
  }

  /** Returns a line for a tool's summary, unless every callback was reached. */
  public Optional<String> text() {
    List<String> names = unreached();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of("callbacks never reached: " + String.join(", ", names));
  }
}
