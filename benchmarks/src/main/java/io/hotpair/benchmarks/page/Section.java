package io.hotpair.benchmarks.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The sections of the results page, in order, with the command that measures each. Where time is
 * short and a load warms up the nodes anyway, a section skips their own warm-up of the data path.
 */
public enum Section {
  HEADLINE(
      "bench compare PEERS OLDER --headline UNICAST MEMORY --measure cost",
      "--rate 10000 --runs 5 --warm-up 40 --seconds 20",
      "--rate 10000 --runs 2 --warm-up 40 --seconds 10 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2"),
  METER(
      "bench meter OLDER",
      "--runs 30 --warm-up 30",
      "--runs 10 --warm-up 30",
      "--runs 1 --warm-up 0 --seconds 0.1"),
  SATURATION(
      "bench compare PEERS OLDER --headline UNICAST MEMORY --measure saturation",
      "--runs 5 --seconds 10",
      "--runs 2 --warm-up 60 --seconds 10 --set hotpair.warm.up=failover",
      "--runs 1 --warm-up 0 --seconds 0.2 --sessions 1,2 --in-flight 16"),
  MULTICAST(
      "bench compare PEERS --headline --set hotpair.channel=multicast MEMORY --measure cost",
      "--rate 10000 --runs 5 --warm-up 40 --seconds 20",
      "--rate 10000 --runs 2 --warm-up 40 --seconds 10 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2"),
  MULTICAST_SATURATION(
      "bench compare PEERS --headline --set hotpair.channel=multicast MEMORY --measure saturation --sessions 1",
      "--runs 5 --seconds 10",
      "--runs 2 --warm-up 60 --seconds 10 --set hotpair.warm.up=failover",
      "--runs 1 --warm-up 0 --seconds 0.2 --in-flight 16"),
  RECORDED(
      "bench compare PEERS --headline UNICAST MEMORY ORDERS --measure saturation --sessions 1",
      "--runs 5 --seconds 10",
      "--runs 2 --warm-up 60 --seconds 10 --set hotpair.warm.up=failover",
      "--runs 1 --warm-up 0 --seconds 0.2 --in-flight 16"),
  THROUGHPUT(
      "bench throughput --headline UNICAST MEMORY",
      "--start 40000 --precision 5 --runs 3 --warm-up 30 --seconds 5",
      "--start 40000 --precision 15 --runs 1 --warm-up 25 --seconds 2 --set hotpair.warm.up=failover",
      "--start 1 --p99-us 0.001 --runs 1 --warm-up 0 --seconds 1"),
  FORCED(
      "bench compare PEERS --headline UNICAST --set hotpair.durability=forced",
      "--rate 10000 --runs 5 --warm-up 40 --seconds 20",
      "--rate 10000 --runs 2 --warm-up 30 --seconds 4 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2"),
  TRADERS(
      "bench traders UNICAST MEMORY",
      "--rate 10000 --runs 5 --warm-up 40 --seconds 20",
      "--rate 10000 --runs 2 --warm-up 35 --seconds 4",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2 --users 2"),
  REPLAY(
      "bench replay --headline UNICAST MEMORY",
      "--rate 100000 --runs 3 --seconds 100",
      "--rate 50000 --runs 1 --seconds 40 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --seconds 1"),
  COLD(
      "bench compare PEERS --headline UNICAST MEMORY --warm-up 0",
      "--rate 5000 --runs 10 --seconds 5",
      "--rate 5000 --runs 6 --seconds 5",
      "--rate 500 --runs 1 --seconds 0.2"),
  BURST(
      "bench burst --headline UNICAST MEMORY",
      "--rate 10000 --runs 5 --warm-up 40 --seconds 10",
      "--rate 10000 --runs 3 --warm-up 22 --seconds 3",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2 --idle 0"),
  IDLE(
      "bench idle --headline UNICAST MEMORY",
      "--rate 10000 --runs 3 --warm-up 40 --seconds 15",
      "--rate 10000 --runs 1 --warm-up 25 --seconds 5",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2"),
  SETUPS(
      "bench setups --size 100 MEMORY",
      "--rate 10000 --runs 5 --warm-up 40 --seconds 20",
      "--rate 10000 --runs 2 --warm-up 35 --seconds 3 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --warm-up 0 --seconds 0.2"),
  KILLED(
      "bench compare --peer aeron-cluster --peer-timeout-ms 120 --headline UNICAST MEMORY --measure failover",
      "--rate 10000 --runs 2 --warm-up 20 --repeat 10",
      "--rate 10000 --runs 2 --warm-up 6 --repeat 3 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --warm-up 0 --repeat 1"),
  STOPPED(
      "bench compare --peer aeron-cluster --peer-timeout-ms 120 --headline UNICAST MEMORY --measure failover --blow stop",
      "--rate 10000 --runs 2 --warm-up 20 --repeat 10",
      "--rate 10000 --runs 2 --warm-up 3 --repeat 3 --set hotpair.warm.up=failover",
      "--rate 500 --runs 1 --warm-up 0 --repeat 1"),
  FAULTS(
      "matrix",
      "--runs 10",
      "--runs 1 --chain --fault-for 2000",
      "--runs 1 --chain --fault-for 200 --cells stop:watchdog,cut:watchdog/");

  private final String command;
  private final String full;
  private final String shortSize;
  private final String smoke;

  Section(String command, String full, String shortSize, String smoke) {
    this.command = command;
    this.full = full;
    this.shortSize = shortSize;
    this.smoke = smoke;
  }

  /** Returns the arguments of {@code hotpair}. The command must also accept {@code --json}. */
  List<String> arguments(Profile profile, Inputs inputs) {
    List<String> arguments = new ArrayList<>();
    for (String word : (command + " " + size(profile)).split(" ", -1)) {
      switch (word) {
        case "UNICAST" -> arguments.addAll(List.of("--set", "hotpair.channel=unicast"));
        case "MEMORY" -> arguments.addAll(List.of("--set", "hotpair.durability=forced-when-alone"));
        case "PEERS" -> arguments.addAll(peers(profile));
        case "ORDERS" -> arguments.addAll(inputs.ordersOptions());
        case "OLDER" -> arguments.addAll(inputs.olderBuildOptions());
        default -> arguments.add(word);
      }
    }
    return arguments;
  }

  /**
   * Aeron Cluster's best setup differs between machines and measures, so several run in turn. Each
   * setup lengthens every slice, so only the full profile has the one that is rarely the best.
   */
  private static List<String> peers(Profile profile) {
    String sleeping = profile == Profile.FULL ? ",sleep/shared/spread" : "";
    return List.of("--peer", "aeron-cluster", "--peer-also", "yield/invoker/spread" + sleeping);
  }

  private String size(Profile profile) {
    return switch (profile) {
      case FULL -> full;
      case SHORT -> shortSize;
      case SMOKE -> smoke;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
