package io.hotpair.engine.kernel.watchdog.views;

import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.SiteState.Phase;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The steps of a switch from east to west (X1). A view is written as the ids of its members, with
 * the primary first. A node with a higher id has a longer journal.
 */
class SiteSwitchRuleTest {
  private static final long START_NS = 100 * SECOND;

  private Sites sites =
      new Sites(
          List.of(
              new Site("east", 0b0011 | 1L << ProcessIds.watchdog(0)),
              new Site("west", 0b1100 | 1L << ProcessIds.watchdog(1))));
  private int watchdog;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # phase,      view, a node with an older view, seconds, the next step
          STEADY,       01,    ,  0,
          SWITCHING,    012,   ,  9,
          SWITCHING,    012,   , 10, SITE_STATE 012 REVERSING
          SWITCHING,    0123, 1,  0,
          SWITCHING,    0123, 2,  0,
          SWITCHING,    0123,  ,  0, MOVED 3012
          SWITCHING,    3012, 2,  0,
          SWITCHING,    3012, 0,  0, SITE_ACTIVATED 32 HANDING_OVER
          SWITCHING,    32,    , 10, SITE_ACTIVATED 32 HANDING_OVER
          HANDING_OVER, 32,    ,  0,
          REVERSING,    3012,  ,  0, MOVED 1023
          REVERSING,    012,  2,  0, SITE_ACTIVATED 01 STEADY
          REVERSING,    32,    ,  0, SITE_STATE 32 SWITCHING
          """)
  void shouldTakeTheStepThatIsDue(
      Phase phase, String view, Integer behind, int seconds, String step) {
    assertEquals(step, step(phase, view, behind, seconds));
  }

  @Test
  void shouldEndTheHandoverOnAWatchdogOfTheNewSite() {
    watchdog = 1;
    assertEquals("SITE_STATE 32 STEADY", step(Phase.HANDING_OVER, "32", null, 0));
  }

  @Test
  void shouldEndASwitchIfTheSitesWereRemovedFromTheSettings() {
    sites = Sites.NONE;
    assertEquals("SITE_STATE 012 STEADY", step(Phase.SWITCHING, "012", null, 0));
  }

  @SuppressWarnings("EnumOrdinal") // the register stores the phase in this form
  private String step(Phase phase, String ids, Integer behind, int seconds) {
    long nowNs = START_NS + seconds * SECOND;
    List<Member> members = ids.chars().mapToObj(id -> new Member(id - '0', 1)).toList();
    View view = new View(5, 2, members.get(0).nodeId(), members);
    NodeTable nodes =
        new NodeTable(
            new TreeSet<>(List.of(0, 1, 2, 3)), new WatchdogTimings().conclude(), START_NS);
    for (Member member : members) {
      int id = member.nodeId();
      NodeReport report =
          new NodeReport()
              .from(id, NodeRole.HOT, member.incarnation())
              .adopted(
                  behind != null && behind == id ? view.version() - 1 : view.version(),
                  view.epoch())
              .journal(view.epoch(), 100L + id);
      nodes.get(id).onNewIncarnation(report, nowNs, nowNs);
    }
    Roster roster = new Roster(Set.of(), 2, watchdog, new WireVersions(6, 6), false, sites);
    Verdict.Grant step =
        new SiteSwitchRule(roster, nodes, new FailoverRule(nodes, null, 0), SECOND, START_NS)
            .judge(view, SiteState.of(phase.ordinal(), 0, 0), nowNs);
    return step == null ? null : describe(step);
  }

  private static String describe(Verdict.Grant step) {
    int primaryId = step.next().primaryId();
    String others =
        step.next().members().stream()
            .filter(member -> member.nodeId() != primaryId)
            .map(member -> Integer.toString(member.nodeId()))
            .collect(joining());
    String phase = step.siteState() == null ? "" : " " + step.siteState().phase();
    return step.reason() + " " + primaryId + others + phase;
  }
}
