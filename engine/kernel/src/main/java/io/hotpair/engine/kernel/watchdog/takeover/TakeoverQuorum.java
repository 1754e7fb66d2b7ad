package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.registration.Promises;
import io.hotpair.engine.kernel.watchdog.registration.Promises.Answer;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates the nodes' responses to a standby watchdog. It determines the view from which a
 * takeover continues, and the nodes whose promises the takeover needs. These are all members of
 * that view, and any node that is being added to the view (W3).
 */
public final class TakeoverQuorum {
  private final Register register;
  private final Promises promises;
  private final Timelines timelines;
  private final Set<Integer> acceptedNodeIds = new HashSet<>();
  private boolean isOperatorVouching;
  private int storedWireVersion;

  public TakeoverQuorum(Register register, Promises promises, Timelines timelines) {
    this.timelines = timelines;
    this.register = register;
    this.promises = promises;
  }

  public void add(Promise promise, long nowNs) {
    if (isOperatorVouching && promise.kept().isAfter(highestView())) {
      // The operator decided for an older view, and a decision counts once (I5).
      isOperatorVouching = false;
      acceptedNodeIds.clear();
    }
    storedWireVersion = Math.max(storedWireVersion, promise.kept().wireVersion());
    promises.add(promise, nowNs);
  }

  /** Records an operator's confirmation that no other watchdog is active. */
  public void acceptRegister() {
    isOperatorVouching = true;
  }

  /**
   * Accepts a node's moved directory, and stores the acceptance in the register at once. The
   * watchdog may restart before the operator has accepted the other nodes' directories.
   */
  public void acceptDirectory(int nodeId) {
    acceptRegister();
    acceptedNodeIds.add(nodeId);
    register.keep(
        register.metadata().with(withAcceptedStorages(register.metadata().registrations())));
  }

  /** Whether an operator has confirmed that no other watchdog is active. */
  public boolean isOperatorVouching() {
    return isOperatorVouching;
  }

  public int acceptedCount() {
    return acceptedNodeIds.size();
  }

  /**
   * Returns the cluster's wire protocol version. This is the highest version that the register or
   * any node has stored, because the version never decreases.
   */
  public int wireVersion() {
    return Math.max(register.metadata().wireVersion(), storedWireVersion);
  }

  /**
   * Returns the highest view that any node has stored. The register's own view is also considered
   * if an operator has confirmed that no other watchdog is active.
   */
  public StoredView highestView() {
    StoredView highest = isOperatorVouching ? register.kept(register.read()) : StoredView.NONE;
    for (Answer answer : promises.all()) {
      StoredView kept = answer.promise().kept();
      // Within one view, the list of former members only shrinks. An inactive node keeps the first.
      boolean isLaterCopy =
          kept.view().equals(highest.view()) && kept.former().size() < highest.former().size();
      if (kept.isAfter(highest) || isLaterCopy) {
        highest = kept;
      }
    }
    return highest;
  }

  /**
   * Returns the nodes that a takeover needs, but that have sent no response that meets the
   * condition.
   */
  public List<AwaitedNode> missing(StoredView stored, Predicate<Answer> condition, long nowNs) {
    Map<Integer, AwaitedNode> missing = new TreeMap<>();
    List<ProcessRegistration> needed = needed(stored);
    if (!stored.timeline().is(timelines.current())) {
      // The newer timeline is void only if none of its members has stored it (R2).
      StoredView own = register.kept(register.read());
      needed.addAll(needed(own.timeline().is(timelines.current()) ? own : StoredView.NONE));
    }
    for (ProcessRegistration registration : needed) {
      if (promises.all().stream()
          .noneMatch(each -> speaksFor(registration, each.request()) && condition.test(each))) {
        Member member = registration.member();
        missing.putIfAbsent(
            member.nodeId(),
            new AwaitedNode(
                member.nodeId(),
                member.incarnation(),
                registration.storage(),
                otherStorage(registration, nowNs)));
      }
    }
    return List.copyOf(missing.values());
  }

  /**
   * Returns the processes whose promises a takeover needs. An entry's storage identity is null if
   * it is unknown.
   */
  private List<ProcessRegistration> needed(StoredView stored) {
    List<ProcessRegistration> needed = new ArrayList<>();
    if (stored.view().version() == 0) {
      register
          .nodeIds()
          .forEach(nodeId -> needed.add(new ProcessRegistration(new Member(nodeId, 0), null)));
    }
    stored
        .view()
        .members()
        .forEach(member -> needed.add(new ProcessRegistration(member, stored.storage(member))));
    for (Answer answer : promises.all()) {
      Member newcomer = answer.promise().newcomer();
      if (newcomer != null && answer.view().version() == stored.view().version()) {
        needed.add(new ProcessRegistration(newcomer, answer.promise().kept().storage(newcomer)));
      }
    }
    return needed;
  }

  /**
   * Returns whether a request is from the needed process, or from a later process in the same
   * directory. Holding that directory's lock proves that the needed process is dead (I1).
   */
  private boolean speaksFor(ProcessRegistration needed, RegistrationRequest request) {
    Member member = needed.member();
    return request.nodeId() == member.nodeId()
        && (member.incarnation() == 0
            || request.incarnation() == member.incarnation()
            || hasDirectory(needed.storage(), request));
  }

  private boolean hasDirectory(StorageIdentity storage, RegistrationRequest request) {
    boolean isAccepted = acceptedNodeIds.contains(request.nodeId());
    if (storage == null) {
      return isAccepted;
    }
    return storage.isSameDirectoryAs(request.storage())
        || (isAccepted && storage.volumeId() == request.storage().volumeId());
  }

  /**
   * Returns the unexpected directory in which a needed node is running. Returns null if the node is
   * not running, or is running in its expected directory. Among several directories, the method
   * prefers a directory with the original's volume id.
   */
  private StorageIdentity otherStorage(ProcessRegistration needed, long nowNs) {
    List<RegistrationRequest> running = promises.running(needed.member().nodeId(), nowNs).toList();
    if (running.stream().anyMatch(request -> speaksFor(needed, request))) {
      return null;
    }
    StorageIdentity served = needed.storage();
    return running.stream()
        .map(RegistrationRequest::storage)
        .max(
            Comparator.comparing(
                storage -> served != null && storage.volumeId() == served.volumeId()))
        .orElse(null);
  }

  /** Returns the content to write to the register for a new ballot (W4). */
  public RegisterContent content(long ballot, View view, List<Member> former, long nowNs) {
    assert ballot > 0 : "a takeover has a ballot";
    StoredView stored = highestView();
    boolean isBehind = stored.isAfter(register.kept(register.read()));
    List<ProcessRegistration> registrations =
        withAcceptedStorages(isBehind ? stored.registrations() : ownRegistrationsFor(stored));
    List<Answer> relevant =
        promises.all().stream()
            .filter(answer ->
                promises.isFresh(answer, nowNs)
                    || stored.needs(answer.process())
                    || stored.storage(answer.process()) != null)
            .toList();
    ClusterMetadata metadata =
        RegisterContent.rebuildMetadata(
            register, ballot, stored, registrations, relevant, wireVersion());
    return new RegisterContent(ballot, clusterId(), view, former, metadata);
  }

  /**
   * Returns the register's registrations, and those that the stored view needs in addition. The
   * register may be ahead by views that no node has stored, and may have dropped the stored view's
   * members. Without their directories, a process in any directory could replace them (I1).
   */
  private List<ProcessRegistration> ownRegistrationsFor(StoredView stored) {
    ClusterMetadata own = register.metadata();
    return Stream.concat(
            stored.registrations().stream()
                .filter(each -> stored.needs(each.member()) && own.storage(each.member()) == null),
            own.registrations().stream())
        .toList();
  }

  /** Returns the cluster's id, or 0 if neither the register nor a node's response contains it. */
  public long clusterId() {
    long clusterId = register.clusterId();
    for (Answer answer : promises.all()) {
      if (clusterId == 0) {
        clusterId = answer.request().clusterId();
      }
    }
    return clusterId;
  }

  private List<ProcessRegistration> withAcceptedStorages(List<ProcessRegistration> registrations) {
    return registrations.stream().map(this::withAcceptedStorage).toList();
  }

  private ProcessRegistration withAcceptedStorage(ProcessRegistration registration) {
    int nodeId = registration.member().nodeId();
    if (!acceptedNodeIds.contains(nodeId)) {
      return registration;
    }
    // The latest answer: a standby still has those of the process that ran before the move.
    return promises.all().stream()
        .filter(each ->
            each.request().nodeId() == nodeId
                && hasDirectory(registration.storage(), each.request()))
        .max((one, other) -> Long.signum(one.atNs() - other.atNs()))
        .map(latest ->
            new ProcessRegistration(
                registration.member(), registration.storage().movedTo(latest.request().storage())))
        .orElse(registration);
  }
}
