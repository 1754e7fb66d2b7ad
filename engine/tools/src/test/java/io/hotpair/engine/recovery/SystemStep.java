package io.hotpair.engine.recovery;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;

/** A step of a system walk, written as in {@code source.prune:full} or {@code link.skip}. */
sealed interface SystemStep {
  /** The side on which a cluster's step runs, and what the other side does meanwhile. */
  enum Scope {
    SOURCE,
    TARGET,
    /**
     * The target is down, so it applies none of the outputs that the step publishes, and the link
     * must not stop.
     */
    SOURCE_ALONE,
    /** The source deletes the outputs whose operations the target is about to lose. */
    TARGET_LATE;

    List<Step> steps() {
      return switch (this) {
        // A system has no observers.
        case SOURCE, TARGET ->
            Stream.of(Step.values())
                .filter(step -> step != Step.ADD_OBSERVER && step != Step.PROMOTE_OBSERVER)
                .toList();
        case SOURCE_ALONE, TARGET_LATE ->
            List.of(
                Step.POWER_FAILURE,
                Step.ROLL_BACK,
                Step.PROMOTE,
                Step.PROMOTE_WITHOUT_REGISTER,
                Step.RESTORE);
      };
    }
  }

  /** A step of one cluster. */
  record InCluster(Scope scope, Variant variant) implements SystemStep {
    public InCluster {
      if (!scope.steps().contains(variant.step())) {
        throw new IllegalArgumentException(scope + " has only the steps " + scope.steps());
      }
    }

    @Override
    public String toString() {
      return scope.name().toLowerCase(Locale.ROOT) + "." + variant;
    }
  }

  /** A step that needs both clusters. */
  enum OfLink implements SystemStep {
    /**
     * The target's service throws on a link's operation. The operator skips it, and installs a
     * fixed build.
     */
    SKIP,
    /**
     * While the target is down, the source exceeds its output log's limit and fails over. The
     * target must still get every output.
     */
    BACKLOG;

    @Override
    public String toString() {
      return "link." + name().toLowerCase(Locale.ROOT);
    }
  }

  static SystemStep parse(String text) {
    String[] parts = text.strip().toUpperCase(Locale.ROOT).split("\\.", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException(text + " is not like source.promote");
    }
    return parts[0].equals("LINK")
        ? OfLink.valueOf(parts[1])
        : new InCluster(Scope.valueOf(parts[0]), Variant.parse(parts[1]));
  }

  /** Draws each of the possible steps equally often, and then its options. */
  static SystemStep draw(Random random) {
    List<SystemStep> all =
        Stream.<SystemStep>concat(
                Stream.of(OfLink.values()),
                Stream.of(Scope.values())
                    .flatMap(scope ->
                        scope.steps().stream()
                            .map(step -> new InCluster(scope, Variant.draw(step, random)))))
            .toList();
    return all.get(random.nextInt(all.size()));
  }
}
