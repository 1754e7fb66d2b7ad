package io.hotpair.engine.kernel.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.registration.Promises.Answer;
import io.hotpair.engine.kernel.watchdog.takeover.RegisterContent;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cluster configuration and the registrations that a new ballot starts with (W4, I4). */
class TakeoverMetadataTest {
  private static final ClusterConfiguration OTHER = new ClusterConfiguration(4096, 64, 64);

  private final FakeSite site = FakeSite.whole(3);
  private final View view = site.view();
  private final long ballot = Ballot.above(site.register.id(), 100, 0);

  @Test
  void shouldAdoptTheNodesConfigurationOnlyIfTheRegisterIsBehind() {
    site.processes.forEach(process -> process.configuration = OTHER);

    assertEquals(FakeProcess.TERMS, rebuild(view, List.of()).configuration());
    assertEquals(OTHER, rebuild(view.nextWith(view.members()), List.of()).configuration());
  }

  @Test
  void shouldKnowEachRegisteredProcessExceptANonMemberWithAnotherConfiguration() {
    site.node(1).configuration = OTHER;
    site.node(2).configuration = OTHER;
    site.start(2); // This process has not registered.
    View pair = new View(view.version(), view.epoch(), 0, List.of(member(0), member(1)));

    ClusterMetadata rebuilt = rebuild(pair, List.of(registration(1), registration(2)));

    assertEquals(List.of(registration(1), registration(0)), rebuilt.registrations());
  }

  @Test
  void shouldRegisterAPromotedProcessOnceAndAdoptItsConfiguration() {
    site.node(2).configuration = OTHER;
    RegisterContent content = new RegisterContent(ballot, 7, view, List.of(), ClusterMetadata.NEW);

    RegisterContent promoted =
        content.promoting(site.node(2).request().as(member(2).incarnation()));

    assertEquals(List.of(registration(2)), promoted.metadata().registrations());
    assertEquals(OTHER, promoted.metadata().configuration());
    assertEquals(promoted, promoted.promoting(site.node(2).request().as(member(2).incarnation())));
  }

  private ClusterMetadata rebuild(View stored, List<ProcessRegistration> known) {
    List<Answer> answers =
        site.processes.stream()
            .map(
                process -> new Answer(process.onQuestion(0, Timeline.ROOT, site.nowNs), site.nowNs))
            .toList();
    return RegisterContent.rebuildMetadata(
        site.register, ballot, site.register.kept(stored), known, answers, 6);
  }

  private Member member(int nodeId) {
    return new Member(nodeId, view.incarnationOf(nodeId));
  }

  private ProcessRegistration registration(int nodeId) {
    return new ProcessRegistration(member(nodeId), site.node(nodeId).request().storage());
  }
}
