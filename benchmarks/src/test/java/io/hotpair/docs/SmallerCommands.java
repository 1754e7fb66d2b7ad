package io.hotpair.docs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What becomes of a page's command so that a test can run it: files that are there, small loads.
 */
final class SmallerCommands {
  /** Where a drill has left the directories that commands name. */
  static final String JOURNALS = "drilled";

  /** What needs another place, and is only looked at; where a test does the same, it is named. */
  private static final List<String> ELSEWHERE =
      List.of(
          "\\./hotpair (journal|journal diff|node)", // a name in a sentence
          "(git|mvn|export) .*", // the build that this test is part of, and docs/tally/run
          "(java|keytool) .*", // docs/tally/run, FixGatewayIT, FixAccessIT
          "(tar|ln|useradd|install|cp|systemctl daemon-reload).*", // root; ArchiveIT
          "(perf|jfr) .*", // tools of others
          // kinds of drills: DrillIT
          ".* drill .*(--kill (?!none)|--fault|--orders|--service|--jar|--system|--set|--netns).*",
          ".* watchdog .*(--force|--create-for|--accept) .*", // LastObserverIT
          ".*hotpair (promote|accept) .*", // need a blocked watchdog: OperatorForceIT, WhoIsWhoIT
          ".* watchdog .*--component .*", // adds to a system that runs
          ".* shadow .*", // ShadowIT
          ".* drill --restore", // RestoreDrillIT
          ".* skip .*", // asks for a service that has failed
          ".* --breaks", // minutes; BreaksTest
          ".* (soak|matrix) .*", // minutes; FaultMatrixIT
          ".* (soak|matrix)",
          // longer than the others of their kind, which run
          ".* bench (backup|state|durability|floor|outputs|stages|throughput|report).*",
          ".* bench .*(--against|--blow|--measure (failover|throughput|cost)) .*",
          "HOTPAIR_CHILD_OPTIONS=.*",
          "\\./hotpair (follow|move|snapshot|status --check) .*--config .*"); // run with --system

  /** Names on the pages, and what they stand for here. */
  private static final Map<String, String> NAMES = new LinkedHashMap<>();

  /** The options that make a command small, in place of its own; the first that fits counts. */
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
    NAMES.put("--orders FILE", "--orders orders.csv");
    NAMES.put("--operations FILE", "--operations operations");
    NAMES.put("--(out|json|html) \\S+", "--$1 $1");
    NAMES.put("report a.json", "report json");
    NAMES.put("my\\.Engine", SampleEngine.class.getName());
    NAMES.put("--create-for ID", "--create-for 0123456789abcdef");
    NAMES.put("--to-sequence N", "--to-sequence 10");
    NAMES.put("\\bDIR-B\\b", JOURNALS + "/node-1");
    NAMES.put("\\bDIR(-A)?\\b", JOURNALS + "/node-0");

    String bench = "--runs 1 --seconds 0.2 --warm-up 0 --size 0 --mtu 1408 --rate 500";
    LOADS.put("bench report", "");
    LOADS.put("bench micro", " -f 0 -wi 0 -i 1 -r 1ms");
    LOADS.put("bench throughput", "--runs 1 --seconds 0.2 --warm-up 0 --start 1 --p99-us 0.001");
    LOADS.put("bench crowd", "--runs 1 --count 2");
    // With this seed the random moment comes at once.
    LOADS.put("bench failover", bench + " --repeat 1 --seed 121");
    LOADS.put("bench", bench);
    LOADS.put("drill .*--system", "--count 1000 --rate 500 --repeat 1");
    LOADS.put("drill .*succession", "--count 6000 --rate 500");
    LOADS.put("drill", "--count 2000 --rate 1000 --repeat 1 --json json");
    LOADS.put("matrix", "--runs 1 --cells kill:hot/kv");
    LOADS.put("soak", "--windows 1 --window 1 --book 1000 --fill-rate 5000 --rate 500");
    LOADS.put("simulate", "--seeds 2");
    LOADS.put("check", "--count 100");
    LOADS.put("journal export", "--overwrite"); // several pages have a file of that name
    LOADS.put("load", "--rate 1000 --count 2000");
    LOADS.put("follow", "--from 1 --count 1");
  }

  private SmallerCommands() {}

  /** Whether a command can only be looked at here. */
  static boolean isElsewhere(String text) {
    return ELSEWHERE.stream().anyMatch(place -> text.matches("(?s)" + place));
  }

  /** Whether it serves until it is ended. */
  static boolean isServer(String text) {
    return text.matches(".*\\./hotpair (watchdog|node|console) .*");
  }

  /** Whether it asks servers that run. */
  static boolean isOfPair(String text) {
    return text.matches(".*\\./hotpair (status|load|follow|snapshot|move|drain) .*");
  }

  /** The same command with names that exist here. */
  static String here(String text) {
    String changed = text;
    for (Map.Entry<String, String> name : NAMES.entrySet()) {
      changed = changed.replaceAll(name.getKey(), name.getValue());
    }
    return changed;
  }

  /** The same command with its least load. */
  static String small(String text) {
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
      changed = name.isEmpty() ? changed : changed.replaceAll(" " + name + " \\S+", "");
    }
    return (changed + " " + options).strip();
  }
}
