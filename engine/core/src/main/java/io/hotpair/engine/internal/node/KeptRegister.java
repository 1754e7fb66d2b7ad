package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * What a node keeps of the register, so that another watchdog can take over (W2 to W4): the last
 * view that it was told, with all that the register has beside it, and whom it has asked to admit.
 * Sequencing thread.
 */
public final class KeptRegister implements AutoCloseable {
  /** So that the next word of the register counts as news of what it has beside the view. */
  private static final int UNKNOWN_EDITION = -1;

  private final FollowedRegister followed;
  private final Store store;
  private KeptView kept;
  private Member newcomer;
  private int edition;
  private Question question;

  /** Keeps it in the node's directory. */
  public interface Store extends AutoCloseable {
    /**
     * Hands it to the system: from then on it survives the process. Waits for no disk. With whom
     * this node has asked to admit to that view, null for nobody.
     */
    void write(KeptView view, Member asked);

    /** Has it on the disk when this returns. */
    void force();

    /** Whether the last that was written is on the disk: another thread sees to that, soon. */
    boolean isForced();

    @Override
    default void close() {}
  }

  /**
   * A watchdog wants to know what is kept here.
   *
   * @param registerId that this node is to follow alone from now on; 0 if it only asks.
   * @param clusterId of the pair, 0 if the watchdog does not know that.
   * @param speakerId of the watchdog, which speaks {@code wire}.
   */
  public record Question(
      long registerId, long clusterId, String clusterName, int speakerId, WireVersions wire) {}

  /** With what was found in the directory. */
  public KeptRegister(FollowedRegister followed, Store store, KeptView kept, Member newcomer) {
    this.followed = followed;
    this.store = store;
    this.kept = kept;
    this.newcomer = newcomer;
  }

  /** The followed register says what is in force; before anything is done under it. */
  public void onTold(KeptView told) {
    boolean isNews = told.view().version() > kept.view().version();
    if (isNews || told.view().version() == kept.view().version()) {
      newcomer = isNews ? null : newcomer;
      KeptView next = withNewcomer(told);
      if (!next.equals(kept)) {
        kept = next;
        store.write(kept, newcomer);
      }
    }
  }

  /** The register forgets a dead newcomer's home; whoever takes over needs it all the more. */
  private KeptView withNewcomer(KeptView told) {
    if (newcomer == null || told.home(newcomer) != null || !isHomeKnown(newcomer)) {
      return told;
    }
    List<Seat> seats = new ArrayList<>(told.seats());
    seats.add(0, new Seat(newcomer, kept.home(newcomer)));
    return told.with(seats);
  }

  /** Whether what the register has beside the view has changed since it was told last. */
  public boolean isOutdated(long version, int toldEdition) {
    return version == kept.view().version() && toldEdition != edition;
  }

  /** The same, of which the register says that it is this edition. */
  public void onTold(KeptView told, int toldEdition) {
    onTold(told);
    edition = toldEdition;
  }

  /** Keeps what another member has passed on, if it is a newer view; returns whether it is. */
  boolean onPassedOn(KeptView passed) {
    boolean isNews = passed.view().version() > kept.view().version();
    if (isNews) {
      onTold(passed, UNKNOWN_EDITION);
    }
    return isNews;
  }

  /** To be answered soon, by whoever can say more of this process. */
  public void onQuestion(Question asked) {
    question = asked;
  }

  /** The question that is to be answered now; null for none. */
  public Question takeQuestion() {
    Question taken = question;
    question = null;
    return taken;
  }

  /** Has on the disk what was written; for a thread that may wait. */
  public void flush() {
    if (!store.isForced()) {
      store.force();
    }
  }

  /** Whether the register has said where a process is. */
  boolean isHomeKnown(Member process) {
    return kept.home(process) != null;
  }

  /**
   * This node, the primary, is about to ask for a newcomer's admission. Whoever takes over must
   * know of it, as the register may have admitted it without anybody hearing so. Returns whether it
   * may ask; false as long as this is not on the disk, and for good once the node has promised to
   * follow another register.
   */
  boolean note(Member asked) {
    if (followed.id() != kept.registerId() || !isHomeKnown(asked)) {
      return false;
    }
    if (!asked.equals(newcomer)) {
      newcomer = asked;
      store.write(kept, newcomer);
    }
    return store.isForced();
  }

  /** It does not ask after all. */
  void forget() {
    if (newcomer != null) {
      newcomer = null;
      store.write(kept, null);
    }
  }

  /** The view is on the disk when this returns: this node is about to answer alone under it. */
  void force() {
    store.force();
  }

  /** The last view that was told. */
  public KeptView kept() {
    return kept;
  }

  /**
   * The answer to a watchdog that may have to decide, with this process's claim as what it was let
   * in, and for how long it has not heard the register that it follows.
   */
  public Promise promise(Claim claim, long silentNs) {
    return new Promise(claim, followed.id(), silentNs, kept, newcomer);
  }

  @Override
  public void close() {
    store.close();
  }
}
