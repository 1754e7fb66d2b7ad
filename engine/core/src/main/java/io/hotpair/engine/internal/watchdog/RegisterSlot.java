package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One of the two slots that hold the mutable content of the register file.
 *
 * @param sequence a counter that increases with each write; of two intact slots, the slot with the
 *     higher value is current
 * @param former the members of earlier views that a cold start may still need
 * @param kept the register's id, storage identity and cluster metadata, or null in a file of the
 *     old format
 */
record RegisterSlot(long sequence, View view, List<Member> former, SlotMetadata kept) {
  /** Returns the slot for a new register whose storage identity is not known yet. */
  static RegisterSlot ofNew(long registerId) {
    return new RegisterSlot(
        0, View.NONE, List.of(), SlotMetadata.ofNew(registerId, ClusterMetadata.NEW));
  }

  ByteBuffer toPage() {
    ByteBuffer page = RegisterLayout.body(RegisterLayout.PAGE_LENGTH);
    page.putLong(sequence).putLong(view.version()).putLong(view.epoch());
    page.putInt(view.primaryId()).put((byte) (view.isForced() ? 1 : 0));
    put(page, view.members());
    put(page, former);
    kept.putInto(page.position(SlotMetadataCodec.OFFSET));
    return RegisterLayout.seal(page);
  }

  private static void put(ByteBuffer page, List<Member> members) {
    page.putInt(members.size());
    for (Member member : members) {
      page.putInt(member.nodeId()).putLong(member.incarnation());
    }
  }

  /** Decodes a slot. Returns null if the page is corrupt. */
  static RegisterSlot fromPage(ByteBuffer page, int format) {
    if (!RegisterLayout.isSound(page)) {
      return null;
    }
    long sequence = page.getLong();
    long version = page.getLong();
    long epoch = page.getLong();
    int primaryId = page.getInt();
    boolean isForced = page.get() == 1;
    View view = new View(version, epoch, primaryId, members(page), isForced);
    List<Member> former = members(page);
    boolean isOld = format == RegisterLayout.OLD_FORMAT;
    SlotMetadata kept = isOld ? null : SlotMetadataCodec.read(page);
    return new RegisterSlot(sequence, view, former, kept);
  }

  private static List<Member> members(ByteBuffer page) {
    List<Member> members = new ArrayList<>();
    for (int i = page.getInt(); i > 0; i--) {
      members.add(new Member(page.getInt(), page.getLong()));
    }
    return members;
  }

  RegisterSlot with(SlotMetadata next) {
    return new RegisterSlot(sequence, view, former, next);
  }

  /** Returns whether the other slot has the same content, ignoring the write counter. */
  boolean hasSameContent(RegisterSlot other) {
    return view.equals(other.view)
        && former.equals(other.former)
        && kept.hasSameContent(other.kept);
  }
}
