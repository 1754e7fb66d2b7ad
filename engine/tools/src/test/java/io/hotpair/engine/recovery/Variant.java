package io.hotpair.engine.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A step with its options, written as in {@code empty_node:full:copy:kill}. */
record Variant(Step step, List<Enum<?>> options) {
  /** What retention deletes. A node that joins in the same step is down meanwhile. */
  enum Age {
    /** The journal's old records. */
    PRUNED,
    /** Also the old outputs, because the output log exceeds its size limit. */
    FULL,
    /**
     * Also all outputs, because nothing is published for longer than the age limit, and until the
     * join is complete.
     */
    QUIET
  }

  /** The point at which a replica is interrupted. */
  enum Moment {
    /** It has set its corrupt files aside, and has just started without them. */
    EMPTIED,
    /** It has received a part of the primary's snapshot. */
    TRANSFER,
    /** It has received the snapshot, and a part of the primary's outputs. */
    COPY,
    /** Its service has read a part of the received snapshot. */
    RESTORE,
    /** Its service has written a part of a snapshot. */
    WRITE
  }

  /** What happens at that point. */
  enum Fault {
    /** The replica crashes and restarts. */
    KILL,
    /** The node from which it catches up, or else the other node, crashes and restarts. */
    KILL_PEER,
    /** The peer is lost, and the replica is promoted by force. */
    PROMOTE,
    /** The peer is lost, and the replica crashes and restarts before it is promoted. */
    KILL_AND_PROMOTE
  }

  /** The log in which one bit is flipped, in a record that the next start reads. */
  enum Damage {
    JOURNAL,
    OUTPUTS
  }

  /** Whether the other node serves when the damaged node starts. */
  enum Start {
    /** Both nodes stop, and the last primary is the damaged node. */
    COLD
  }

  static Variant parse(String text) {
    Step step = Step.valueOf(text.strip().split(":", -1)[0].toUpperCase(Locale.ROOT));
    return groups(step).stream()
        .flatMap(List::stream)
        .filter(variant -> variant.toString().equalsIgnoreCase(text.strip()))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(text + " is not in " + groups(step)));
  }

  static Variant draw(Step step, Random random) {
    List<List<Variant>> groups = groups(step);
    List<Variant> group = groups.get(random.nextInt(groups.size()));
    return group.get(random.nextInt(group.size()));
  }

  /** Returns all variants of a step, in groups that are drawn equally often. */
  static List<List<Variant>> groups(Step step) {
    List<Variant> plain = List.of(new Variant(step, List.of()));
    List<Variant> aged = with(plain, Age.values());
    return switch (step) {
      case FAILOVER, EMPTY_NODE, RETURN_NODE ->
          List.of(plain, aged, with(inCatchUp(aged), Fault.values()));
      case ADD_OBSERVER -> List.of(plain, aged, with(inCatchUp(aged), Fault.KILL, Fault.KILL_PEER));
      case PRUNE -> List.of(aged, with(with(aged, Moment.WRITE), Fault.values()));
      case REPAIR -> {
        List<Variant> damaged = with(plain, Damage.values());
        yield List.of(
            damaged,
            with(damaged, Start.COLD),
            with(with(damaged, Moment.EMPTIED), Fault.values()),
            with(inCatchUp(with(damaged, Age.values())), Fault.values()));
      }
      default -> List.of(plain);
    };
  }

  /** After a quiet period, there are no outputs to copy. */
  private static List<Variant> inCatchUp(List<Variant> aged) {
    return with(aged, Moment.TRANSFER, Moment.COPY, Moment.RESTORE).stream()
        .filter(variant -> !(variant.has(Age.QUIET) && variant.has(Moment.COPY)))
        .toList();
  }

  private static List<Variant> with(List<Variant> variants, Enum<?>... choices) {
    return variants.stream().flatMap(variant -> Stream.of(choices).map(variant::and)).toList();
  }

  private Variant and(Enum<?> option) {
    List<Enum<?>> all = new ArrayList<>(options);
    all.add(option);
    return new Variant(step, List.copyOf(all));
  }

  boolean has(Enum<?> option) {
    return options.contains(option);
  }

  <T> Optional<T> option(Class<T> kind) {
    return options.stream().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(step), options.stream())
        .map(word -> word.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(":"));
  }
}
