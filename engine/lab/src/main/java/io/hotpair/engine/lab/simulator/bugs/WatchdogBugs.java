package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.SiteWatch;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.Remounts;
import io.hotpair.engine.lab.simulator.cluster.SimBuilds;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.PromiseDecoder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Injected bugs that alter what a watchdog receives and decides. {@link
 * io.hotpair.engine.lab.simulator.plan.InjectedBug} names the protocol rule that each bug violates.
 */
final class WatchdogBugs {
  private WatchdogBugs() {}

  /**
   * Edits an admission request from an earlier view so that it appears to belong to the current
   * view.
   */
  static Frame ofThisView(SimWatchdog watchdog, Frame frame) {
    return FrameEdits.peer(
        frame,
        PeerMessage.AdmitRequest.class,
        request ->
            new PeerMessage.AdmitRequest(
                request.from(), watchdog.view().version(), request.newcomer()));
  }

  /**
   * Edits a registration request so that the process appears to support every older wire version
   * too.
   */
  static Frame ofAnyBuild(SimWatchdog watchdog, Frame frame) {
    return FrameEdits.join(frame, join -> join.oldestWire(SimBuilds.FIRST));
  }

  /** Edits a promise so that the node appears to have stored the oldest simulated wire version. */
  static Frame keepingFirstWire(SimWatchdog watchdog, Frame frame) {
    return FrameEdits.promise(
        frame,
        promise -> {
          StoredView kept = promise.kept();
          return new StoredView(
              kept.registerId(),
              kept.view(),
              kept.former(),
              kept.registrations(),
              kept.forcedNodeId(),
              SimBuilds.FIRST,
              kept.timeline(),
              kept.loss(),
              kept.siteState());
        });
  }

  /**
   * Edits a promise so that its sender appears to be the only member. The watchdog then does not
   * wait for the other members' promises.
   */
  static Frame asIfAlone(SimWatchdog watchdog, Frame frame) {
    return FrameEdits.promise(
        frame,
        promise -> {
          View view = promise.kept().view();
          int nodeId = promise.request().nodeId();
          if (view.incarnationOf(nodeId) == 0) {
            return promise.kept();
          }
          Member own = new Member(nodeId, view.incarnationOf(nodeId));
          return promise
              .kept()
              .with(new View(view.version(), view.epoch(), nodeId, List.of(own), view.isForced()));
        });
  }

  /**
   * Lets the restarted primary's journal appear the longest, until a roll call is possible. Only
   * the boot id then keeps that primary from starting alone.
   */
  static Frame withoutLongerJournal(SimWatchdog watchdog, Frame frame) {
    View view = watchdog.view();
    boolean areAllBack =
        view.members().stream()
            .allMatch(each -> watchdog.protocol().node(each.nodeId()).isGone(each));
    return FrameEdits.heartbeat(
        frame,
        (sent, copy) -> {
          if (!areAllBack
              && sent.nodeId() == view.primaryId()
              && sent.incarnation() > view.incarnationOf(sent.nodeId())) {
            copy.held(Integer.MAX_VALUE);
          }
        });
  }

  /** Moves the report of a failed write to another cluster, so that the watchdog drops it. */
  static Frame withoutFailedWrite(SimWatchdog watchdog, Frame frame) {
    return Remounts.isReport(frame) ? frame.from(RunParameters.CLUSTER_ID + 1) : frame;
  }

  static ClusterMetadata withoutTimeline(ClusterMetadata metadata) {
    return metadata.in(Timeline.ROOT, metadata.loss());
  }

  static ClusterMetadata withFirstBoots(ClusterMetadata metadata) {
    return metadata.with(metadata.registrations().stream().map(WatchdogBugs::inFirstBoot).toList());
  }

  private static ProcessRegistration inFirstBoot(ProcessRegistration registration) {
    StorageIdentity storage = registration.storage();
    // A simulated file system has the number of its host.
    return storage.isAccepted()
        ? new ProcessRegistration(
            registration.member(), storage.withBootId("boot-" + storage.fileSystem() + "-1"))
        : registration;
  }

  private static boolean promote(SimWatchdog watchdog, NodeReport report) {
    View view = watchdog.view();
    Member primary = new Member(report.nodeId(), report.incarnation());
    return watchdog
        .register()
        .compareAndSet(
            view.version(),
            new View(view.version() + 1, view.epoch() + 1, primary.nodeId(), List.of(primary)),
            List.of());
  }

  private static boolean promoteAny(SimWatchdog watchdog, IntPredicate isEligible) {
    WatchdogProtocol protocol = watchdog.protocol();
    for (int nodeId : watchdog.register().nodeIds()) {
      if (!protocol.isStandingBy() && isEligible.test(nodeId) && isHeard(protocol, nodeId)) {
        return promote(watchdog, protocol.report(nodeId));
      }
    }
    return false;
  }

  private static boolean isHeard(WatchdogProtocol protocol, int nodeId) {
    return protocol.report(nodeId).incarnation() > 0 && !protocol.isSuspected(nodeId);
  }

  /** When the primary is suspected, the watchdog promotes a reachable node that is not a member. */
  static final class PromoteOutsider implements BugInjector {
    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      View view = watchdog.view();
      WatchdogProtocol protocol = watchdog.protocol();
      return view.version() > 0
          && protocol.isSuspected(view.primaryId())
          && promoteAny(watchdog, id -> view.incarnationOf(id) == 0);
    }
  }

  /** When all members are suspected, the watchdog promotes a node of the inactive site. */
  static final class PromoteInactive implements BugInjector {
    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      WatchdogProtocol protocol = watchdog.protocol();
      List<Member> members = protocol.view().members();
      return !members.isEmpty()
          && members.stream().allMatch(member -> protocol.isSuspected(member.nodeId()))
          && promoteAny(watchdog, id -> protocol.node(id).isInactive());
    }
  }

  /** A switch moves the primary to the target at once. */
  static final class SwitchUnadmitted implements BugInjector {
    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      SiteWatch watch = watchdog.protocol().sites().watch();
      Site origin = watch.active();
      return watch.state().phase() == SiteState.Phase.SWITCHING
          && origin.has(watchdog.view().primaryId())
          && promoteAny(watchdog, id -> !origin.has(id) && watchdog.view().incarnationOf(id) == 0);
    }
  }

  /** When all members have failed, the watchdog promotes the first member that returns. */
  static final class ColdStartWithoutAll implements BugInjector {
    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      View view = watchdog.view();
      WatchdogProtocol protocol = watchdog.protocol();
      NodeReport back = null;
      for (Member member : view.members()) {
        boolean isGone = protocol.report(member.nodeId()).incarnation() > member.incarnation();
        if (!isGone && !protocol.isSuspected(member.nodeId())) {
          return false;
        }
        if (isGone && isHeard(protocol, member.nodeId())) {
          back = protocol.report(member.nodeId());
        }
      }
      return back != null && promote(watchdog, back);
    }
  }

  /**
   * In a cold start, the watchdog uses the journal position from a restarted node's first
   * heartbeat, instead of waiting for the node's current position.
   */
  static final class NoRollCall implements BugInjector {
    private final Map<Member, Position> first = new HashMap<>();

    @Override
    public Frame arriving(SimWatchdog watchdog, Frame frame) {
      return FrameEdits.heartbeat(
          frame,
          (sent, copy) -> {
            Position then =
                first.computeIfAbsent(
                    new Member(sent.nodeId(), sent.incarnation()),
                    sender -> new Position(sent.lastEpoch(), sent.held()));
            View view = watchdog.view();
            if (!view.names(sent.nodeId(), sent.incarnation())) {
              copy.version(view.version())
                  .epoch(Math.min(view.epoch(), sent.epoch()))
                  .lastEpoch(then.epoch())
                  .held(then.sequence());
            }
          });
    }
  }

  /**
   * A standby watchdog keeps the promise of every process that it has ever heard from. After a
   * takeover, its first view lists all of those processes.
   */
  static final class KeepEveryPromise implements BugInjector {
    private final Map<Integer, Set<ProcessRegistration>> promised = new HashMap<>();

    @Override
    public Frame arriving(SimWatchdog watchdog, Frame frame) {
      if (frame.is(PromiseDecoder.TEMPLATE_ID) && watchdog.protocol().isStandingBy()) {
        RegistrationRequest request = FrameEdits.decodePromise(frame).request();
        promised
            .computeIfAbsent(watchdog.endpoint(), key -> new HashSet<>())
            .add(
                new ProcessRegistration(
                    new Member(request.nodeId(), request.incarnation()), request.storage()));
      }
      return frame;
    }

    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      if (!watchdog.protocol().isStandingBy() && promised.containsKey(watchdog.endpoint())) {
        List<ProcessRegistration> registrations = List.copyOf(promised.remove(watchdog.endpoint()));
        StoredView view = watchdog.register().kept(watchdog.view()).with(registrations);
        ViewFrame.encode(watchdog.wire().control().beginView(), view, new Member(0, 0), 0, 0, 0);
      }
      return false;
    }
  }
}
