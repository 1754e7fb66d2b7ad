package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's copy of the register, which lets another watchdog take over (W2 to W4). It holds the
 * latest view, the cluster metadata, and the joining replica that this node has asked the watchdog
 * to admit. Used on the sequencing thread.
 */
public final class StoredRegister {
  /**
   * A placeholder for an unknown edition of the cluster metadata. It differs from every real
   * edition, so the metadata in the watchdog's next message counts as changed.
   */
  private static final int UNKNOWN_EDITION = -1;

  private final FollowedRegister followed;
  private final Store store;
  private volatile StoredView kept;
  private Member newcomer;
  private int edition;
  private PrepareRequest prepareRequest;

  /** Stores a node's copy of the register in the node's directory. */
  public interface Store extends AutoCloseable {
    /**
     * Writes the node's copy of the register, without fsync. After the call, the data survives a
     * process crash.
     *
     * @param asked the replica that this node has asked to add to the view, or null.
     */
    void write(StoredView view, Member asked);

    /** Fsyncs the node's copy of the register, and blocks until the fsync completes. */
    void force();

    /**
     * Returns whether the latest write is fsynced. A background thread fsyncs soon after each
     * write.
     */
    boolean isForced();

    @Override
    default void close() {}
  }

  /**
   * A watchdog's request for this node's copy of the register.
   *
   * @param registerId the only register that this node should follow from now on, or 0 if the
   *     watchdog asks for no promise.
   * @param clusterId the cluster's id, or 0 if the watchdog does not know it.
   * @param speakerId the watchdog's id.
   * @param wire the wire versions that the watchdog supports.
   */
  public record PrepareRequest(
      long registerId, long clusterId, String clusterName, int speakerId, WireVersions wire) {
    /** Returns a request that asks only for the node's copy. */
    public PrepareRequest withoutPromise() {
      return new PrepareRequest(0, clusterId, clusterName, speakerId, wire);
    }
  }

  /**
   * Creates a node's copy of the register from the state that was found in the node's directory.
   */
  public StoredRegister(FollowedRegister followed, Store store, StoredView kept, Member newcomer) {
    this.followed = followed;
    this.store = store;
    this.kept = kept;
    this.newcomer = newcomer;
  }

  /**
   * Stores a view from the watchdog register that this node follows. Call this before acting on the
   * view.
   */
  public void onView(StoredView received) {
    boolean isNewer = received.view().version() > kept.view().version();
    if (isNewer || received.view().version() == kept.view().version()) {
      if (isNewer) {
        newcomer = null;
      }
      StoredView next = withNewcomer(received);
      if (!next.equals(kept)) {
        boolean isNewTimeline = !next.timeline().is(kept.timeline());
        assert next.view().version() >= kept.view().version() : "the stored view never goes back";
        kept = next;
        store.write(kept, newcomer);
        if (isNewTimeline) {
          store.force(); // A power failure must not return the node to an abandoned timeline (R2).
        }
      }
    }
  }

  /**
   * Returns the received view, with the joining replica's storage identity added if it is missing.
   * The register forgets that identity when the replica dies, but a watchdog that takes over still
   * needs the identity.
   */
  private StoredView withNewcomer(StoredView received) {
    if (newcomer == null || received.storage(newcomer) != null || !isStorageKnown(newcomer)) {
      return received;
    }
    List<ProcessRegistration> registrations = new ArrayList<>(received.registrations());
    registrations.add(0, new ProcessRegistration(newcomer, kept.storage(newcomer)));
    return received.with(registrations);
  }

  /**
   * Returns whether a message from the watchdog has the same view version as the stored view, but a
   * different edition of the cluster metadata.
   */
  public boolean isOutdated(long version, int receivedEdition) {
    return version == kept.view().version() && receivedEdition != edition;
  }

  /**
   * Stores a view from the watchdog register that this node follows, and notes the edition of the
   * view's cluster metadata.
   */
  public void onView(StoredView received, int receivedEdition) {
    onView(received);
    edition = receivedEdition;
  }

  /**
   * Stores a view that another member has relayed, if that view is newer than the stored view.
   * Returns whether the view was stored.
   */
  public boolean onRelayedView(StoredView passed) {
    boolean isNewer = passed.view().version() > kept.view().version();
    if (isNewer) {
      onView(passed, UNKNOWN_EDITION);
    }
    return isNewer;
  }

  /** Saves a watchdog's request until {@link #takePrepareRequest} is called. */
  public void onPrepareRequest(PrepareRequest asked) {
    prepareRequest = asked;
  }

  /**
   * Returns and clears the watchdog's unanswered prepare request. Returns null if there is none.
   */
  public PrepareRequest takePrepareRequest() {
    PrepareRequest taken = prepareRequest;
    prepareRequest = null;
    return taken;
  }

  /**
   * Durably discards the stored view before a directory joins a cluster. A directory that never
   * served leaves its cluster at a restart, but may have stored a view. That view's version could
   * exceed those of the next cluster, whose views would then never be stored.
   */
  public void clear() {
    if (kept.view().version() != 0) {
      kept = StoredView.NONE;
      newcomer = null;
      store.write(kept, null);
      store.force();
    }
  }

  /** Fsyncs any pending write. Call this only on a thread that may block. */
  public void flush() {
    if (!store.isForced()) {
      store.force();
    }
  }

  /** Returns whether the register has reported the storage identity of a process. */
  public boolean isStorageKnown(Member process) {
    return kept.storage(process) != null;
  }

  /**
   * Stores the replica that this primary is about to ask the watchdog to admit. A watchdog that
   * takes over must know about the request, because the previous watchdog may have granted it
   * without any node finding out.
   *
   * @return whether the request may be sent. The result is false until the write is fsynced, and
   *     stays false once this node has promised to follow another register.
   */
  boolean note(Member asked) {
    if (followed.id() != kept.registerId() || !isStorageKnown(asked)) {
      return false;
    }
    if (!asked.equals(newcomer)) {
      newcomer = asked;
      store.write(kept, newcomer);
    }
    return store.isForced();
  }

  /**
   * Clears the stored joining replica. Call this when the primary will no longer ask the watchdog
   * to admit that replica.
   */
  void forget() {
    if (newcomer != null) {
      newcomer = null;
      store.write(kept, null);
    }
  }

  /** Returns whether the latest write is fsynced. Any thread may call this. */
  public boolean isForced() {
    return store.isForced();
  }

  /** Returns the latest view that was received. Any thread may call this. */
  public StoredView kept() {
    return kept;
  }

  /**
   * Builds the response to a watchdog that may take over.
   *
   * @param request the request with which this process was registered.
   * @param silentNs the time since the last message from the watchdog that this node follows.
   */
  public Promise promise(RegistrationRequest request, long silentNs) {
    return new Promise(request, followed.id(), silentNs, kept, newcomer);
  }

  public FollowedRegister followed() {
    return followed;
  }
}
