package io.hotpair.engine.kernel.model;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** A value for each {@link Capacity}. A class looks its limits up once, when it is created. */
public final class Capacities {
  public static final Capacities PRODUCTION = new Capacities(Capacity::production, any -> {});

  private final Limit[] limits;

  /** {@code onReached} is called whenever a limit takes effect. */
  public Capacities(ToLongFunction<Capacity> values, Consumer<Capacity> onReached) {
    limits =
        Arrays.stream(Capacity.values())
            .map(each -> new Limit(values.applyAsLong(each), () -> onReached.accept(each)))
            .toArray(Limit[]::new);
  }

  /** Returns a copy with one other value, which reports nothing. */
  public Capacities with(Capacity changed, long value) {
    return new Capacities(each -> each == changed ? value : get(each).value(), any -> {});
  }

  public Limit get(Capacity capacity) {
    return limits[capacity.ordinal()];
  }
}
