package io.hotpair.docs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adapts the manual's commands for a test, by substituting existing files and small loads. */
final class SmallerCommands {
  /** The output directory of a drill, which holds the journals that other commands refer to. */
  static final String JOURNALS = "drilled";

  /**
   * The commands that cannot run here and are only parsed. The comments name the tests that cover
   * them.
   */
  private static final List<String> ELSEWHERE =
      List.of(
          "\\./hotpair (journal|journal diff|node)", // only mentioned in prose
          "(git|mvn|export) .*", // the build that this test is part of, and docs/tally/run
          "\\.ci/.*", // runs this test
          "\"\\$HOTPAIR/hotpair\" .*", // .ci/tutorial.py, DebuggingIT
          "jdb .*|HOTPAIR_JAVA_OPTIONS=-agentlib.* --pause", // DebuggingIT
          "(java|keytool) .*", // docs/tally/run, FixGatewayIT, FixAccessIT
          "(tar|ln|useradd|install|cp|systemctl daemon-reload).*", // need root; ArchiveIT
          "\\./hotpair cache", // needs the real script: ArchiveIT
          "systemctl kill .*", // needs systemd; DoctorNetworkIT kills the primary under load
          "docs/gateway/run", // GatewayExampleIT
          "\\./hotpair gateway .*", // GatewayIT
          "\\./hotpair feed .*", // FeedIT
          "(perf|jfr|podman) .*", // third-party tools
          ".*kubectl .*|docs/kubernetes/pods .*|.* monday.*|.* key cluster\\.key", // ApiServerIT
          // Drill variants: DrillIT
          ".* drill .*(--kill|--fault|--orders|--service|--jar|--system|--set|--netns).*",
          ".* watchdog .*(--force|--create-for|--accept) .*", // LastObserverIT
          ".*hotpair (promote|accept) .*", // need a blocked watchdog: RecoveryWalkTest
          ".*hotpair (accept-loss|declare-rollback) .*", // need lost history: PowerCutIT
          ".* watchdog .*--component .*", // extends a running system
          ".* shadow .*", // ShadowIT
          ".* bench hosts .*", // HostsIT
          ".* status --system FILE", // runs in system.md, with a file's name
          ".* drill --restore", // RestoreDrillIT
          ".* (drill --sites|switch --to|--restore-id new) .*", // need two sites: SitesIT
          ".* skip .*", // needs a failed service
          ".* accept-replay .*", // needs a changed service: AcceptReplayCommandTest
          ".* --breaks", // takes minutes; InjectedBugsTest
          ".* (soak|matrix) .*", // take minutes; FaultMatrixIT
          ".* (soak|matrix)",
          // These take longer than the similar commands that do run.
          ".* bench .*(--against|--blow|--measure (failover|throughput|cost)) .*",
          "HOTPAIR_CHILD_OPTIONS=.*",
          "\\./hotpair (follow|move|snapshot|status --check) .*--config .*"); // run with --system

  /** Maps the names in the manual to names that exist in the test. */
  private static final Map<String, String> NAMES = new LinkedHashMap<>();

  /**
   * The options that override a command's own options to reduce its load. The first match applies.
   * Commands that become equal run only once.
   */
  private static final Map<String, String> LOADS = new LinkedHashMap<>();

  static {
    NAMES.put("/opt/hotpair/hotpair ", "./hotpair ");
    NAMES.put("^cd /tmp && |runuser -u hotpair -- |/etc/hotpair/|/opt/hotpair/| &$", "");
    NAMES.put("/tmp/", "./");
    NAMES.put("^systemctl enable --now hotpair-node$", "./hotpair node --config node.properties");
    NAMES.put("--config FILE", "--config node.properties");
    NAMES.put(" --listen \\S+", "");
    NAMES.put("hotpair console ", "hotpair console --port 0 ");
    NAMES.put("^\\./hotpair status( --check)?$", "./hotpair status$1 --config node.properties");
    NAMES.put("(doctor .*--client) \\S+", "$1 127.0.0.1"); // other hosts: DoctorNetworkIT
    NAMES.put("--orders FILE", "--orders orders.csv");
    NAMES.put("--operations FILE", "--operations operations");
    NAMES.put("--(out|json|html) \\S+", "--$1 $1");
    NAMES.put("report a.json", "report json");
    NAMES.put("my\\.Engine", SampleEngine.class.getName());
    NAMES.put("--create-for ID", "--create-for 0123456789abcdef");
    // The journal is the order book's, whose service version takes effect in record 2.
    NAMES.put("--to-sequence N --query", "--to-sequence 1 --query");
    NAMES.put("--to-sequence N", "--to-sequence 10");
    NAMES.put("\\bDIR-B\\b", JOURNALS + "/node-1");
    NAMES.put("\\bDIR(-A)?\\b", JOURNALS + "/node-0");

    String brief = "--runs 1 --seconds 0.2 --size 0 --mtu 1408 --rate 500";
    String cold = brief + " --warm-up 0";
    // A cold comparison would start each cluster twice, to warm up the client.
    String warm = brief + " --warm-up 0.01";
    LOADS.put("bench report", "");
    LOADS.put("bench meter", "--runs 1 --seconds 0.1 --warm-up 0");
    LOADS.put("bench micro", " -f 0 -wi 0 -i 1 -r 1ms");
    LOADS.put("bench throughput", "--runs 1 --seconds 1 --warm-up 0 --start 1 --p99-us 0.001");
    LOADS.put("bench saturation --polled", "--runs 1 --seconds 0.2 --warm-up 0 --polled 3");
    LOADS.put(
        "bench saturation",
        "--runs 1 --seconds 0.2 --warm-up 0 --sessions 1,2 --in-flight 16 --set hotpair.patience.floor.us=3000000");
    LOADS.put("bench results", "--profile smoke --only idle");
    // A backup gets only idle time, and on a single core, polling nodes would leave it none.
    LOADS.put("bench state", "--runs 1 --warm-up 0 --state 1 --rate 500 --set hotpair.idle=wait");
    LOADS.put("bench crowd", "--runs 1 --count 2");
    LOADS.put("bench traders", warm + " --users 3");
    // With this seed, the random delay before the fault is short.
    LOADS.put("bench failover", cold + " --repeat 1 --seed 121");
    LOADS.put("bench burst", cold + " --idle 0");
    LOADS.put("bench latency", cold + " --quick");
    LOADS.put("bench futures", cold);
    LOADS.put("bench", warm);
    LOADS.put(
        "drill", "--count 2000 --rate 1000 --repeat 1 --json json --html html --dir " + JOURNALS);
    // Long lives take seconds each, and cannot be shortened. Two of the commands include them.
    LOADS.put("simulate$", "--seeds 2");
    LOADS.put("simulate --service", "--seeds 2 --nodes 2");
    LOADS.put("simulate", "--seeds 2 --kinds transient,permanent");
    LOADS.put("check", "--count 100");
    LOADS.put("journal export", "--overwrite"); // Several pages use the same file name.
    LOADS.put("load", "--rate 1000 --count 2000");
    LOADS.put("follow", "--from 1 --count 1");
  }

  private SmallerCommands() {}

  /** Returns whether a command can only be parsed, not run. */
  static boolean isElsewhere(String text) {
    return ELSEWHERE.stream().anyMatch(place -> text.matches("(?s)" + place));
  }

  /** Returns whether a command runs until it is stopped. */
  static boolean isServer(String text) {
    return text.matches(".*\\./hotpair (watchdog|node|console) .*");
  }

  /** Returns whether a command needs running servers. */
  static boolean isOfPair(String text) {
    return text.matches(".*\\./hotpair (status|load|follow|snapshot|move|drain) .*");
  }

  /** Returns the command with names that exist in the test. */
  static String here(String text) {
    String changed = text;
    for (Map.Entry<String, String> name : NAMES.entrySet()) {
      changed = changed.replaceAll(name.getKey(), name.getValue());
    }
    return changed;
  }

  /** Returns the command with a minimal load. */
  static String small(String text) {
    if (text.startsWith("./hotpair journal audit ")) {
      // Alice trades on the example exchange. The audit exits with 0 only if her trail is complete.
      String service = " --service io.hotpair.engine.exchange.ExchangeService";
      return "./hotpair drill --count 2000 --rate 1000 --kill none --dir traded"
          + service
          + " && "
          + text.replace(JOURNALS, "traded").replaceFirst(" --until '[^']*'", "")
          + service;
    }
    for (Map.Entry<String, String> load : LOADS.entrySet()) {
      if (Pattern.compile("hotpair " + load.getKey() + "\\b").matcher(text).find()) {
        return with(text, load.getValue());
      }
    }
    return text;
  }

  private static String with(String text, String options) {
    String changed = text;
    for (String option : options.split(" (?=--)")) {
      String name = Matcher.quoteReplacement(option.split(" ")[0]);
      changed =
          name.isEmpty() ? changed : changed.replaceAll(" " + name + "( [^-]\\S*|(?= |$))", "");
    }
    return (changed + " " + options).strip();
  }
}
