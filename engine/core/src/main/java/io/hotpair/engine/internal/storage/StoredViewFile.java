package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.ViewEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores a node's copy of the register in the file VIEW in the node's directory. The file has two
 * slots. A write never goes to the slot with the last fsynced view, so a torn write leaves that
 * view intact. The file is preallocated, so a write does not wait for the disk.
 */
public final class StoredViewFile implements StoredRegister.Store {
  static final String FILE_NAME = "VIEW";

  private static final int SLOT_LENGTH = 4_096;
  private static final int BODY = 8;
  private static final int HEADER_LENGTH = 28;
  private static final int NOBODY = -1;

  /**
   * Replaces the message id of a view outside the root timeline. A build without timelines then
   * refuses the directory. It would otherwise erase the timeline, and undo the decision (R2).
   */
  private static final int WITH_TIMELINE = ViewEncoder.TEMPLATE_ID + 1;

  private final Path file;
  private volatile FileChannel channel;

  /** The channel of a deleted file. It stays open, because an fsync may still use it. */
  private volatile FileChannel former;

  private final ExpandableArrayBuffer encoded = new ExpandableArrayBuffer(SLOT_LENGTH);
  private StoredView found = StoredView.NONE;
  private Member foundNewcomer;
  private volatile long written;
  private volatile long forced;

  private StoredViewFile(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Opens or creates the file. This process must hold the lock on the node's directory.
   *
   * @throws JournalException if the file cannot be used.
   */
  public static StoredViewFile open(Path directory) {
    Path path = directory.resolve(FILE_NAME);
    FileChannel channel = null;
    try {
      channel =
          FileChannel.open(
              path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      StoredViewFile opened = new StoredViewFile(path, channel);
      if (channel.size() < 2 * SLOT_LENGTH) {
        channel.write(ByteBuffer.allocate(2 * SLOT_LENGTH), 0);
      } else {
        opened.read(0);
        opened.read(1);
      }
      channel.force(true);
      DurableFiles.forceDirectory(directory);
      opened.forced = opened.written;
      return opened;
    } catch (IOException e) {
      CloseHelper.quietClose(channel);
      throw new JournalException(path + " cannot be used: " + e, e);
    }
  }

  private void read(int slot) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    int length = channel.read(bytes, (long) slot * SLOT_LENGTH);
    int end = BODY + bytes.getInt(4);
    boolean isSound =
        length == SLOT_LENGTH
            && end >= HEADER_LENGTH
            && end <= SLOT_LENGTH
            && bytes.getInt(0) == checksum(bytes, end);
    if (isSound && bytes.getLong(8) > written) {
      written = bytes.getLong(8);
      int newcomerId = bytes.getInt(16);
      foundNewcomer = newcomerId == NOBODY ? null : new Member(newcomerId, bytes.getLong(20));
      found = decode(Arrays.copyOfRange(bytes.array(), HEADER_LENGTH, end));
    }
  }

  /**
   * Decodes the view from a slot that has a correct checksum. Such a slot was written completely,
   * so the node may already have acted on that view. A decoding error is therefore fatal: falling
   * back to the older slot would be unsafe.
   */
  private StoredView decode(byte[] view) throws IOException {
    try {
      UnsafeBuffer bytes = new UnsafeBuffer(view);
      if (new MessageHeaderDecoder().wrap(bytes, 0).templateId() == WITH_TIMELINE) {
        new MessageHeaderEncoder().wrap(bytes, 0).templateId(ViewEncoder.TEMPLATE_ID);
      }
      return PromiseFrame.decode(view);
    } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
      throw new IOException(
          "it has a correct checksum, but no valid view. Run the build that wrote it, or start this"
              + " node with an empty hotpair.dir while the other node serves.",
          e);
    }
  }

  private static int checksum(ByteBuffer slot, int end) {
    CRC32C crc = new CRC32C();
    crc.update(slot.array(), 4, end - 4);
    return (int) crc.getValue();
  }

  /** Returns the view that the file contained when it was opened. */
  public StoredView found() {
    return found;
  }

  /**
   * Returns the joining replica that was recorded in the file when the file was opened, or null.
   * This node had asked the watchdog to add that replica to the view.
   */
  public Member foundNewcomer() {
    return foundNewcomer;
  }

  @Override
  public synchronized void write(StoredView view, Member asked) {
    int length = PromiseFrame.encode(encoded, view, new Member(0, 0));
    if (!view.timeline().isRoot()) {
      new MessageHeaderEncoder().wrap(encoded, 0).templateId(WITH_TIMELINE);
    }
    if (HEADER_LENGTH + length > SLOT_LENGTH) {
      throw new JournalException(file + " has no room for the registrations of all nodes");
    }
    ByteBuffer slot = ByteBuffer.allocate(SLOT_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    long number = written + (isForced() ? 1 : 2); // the parity selects the slot
    assert (number & 1) != (forced & 1) : "a write spares the slot of the last fsynced view";
    slot.putInt(4, HEADER_LENGTH - BODY + length);
    slot.putLong(8, number);
    slot.putInt(16, asked == null ? NOBODY : asked.nodeId());
    slot.putLong(20, asked == null ? 0 : asked.incarnation());
    encoded.getBytes(0, slot.array(), HEADER_LENGTH, length);
    slot.putInt(0, checksum(slot, HEADER_LENGTH + length));
    try {
      channel.write(slot, number % 2 * SLOT_LENGTH);
    } catch (IOException e) {
      throw new JournalException(file + " cannot be written: " + e, e);
    }
    written = number;
  }

  @Override
  public void force() {
    long number = written;
    if (number != forced) {
      try {
        channel.force(false);
      } catch (IOException e) {
        throw new JournalException(file + " cannot be written: " + e, e);
      }
      onForced(number);
    }
  }

  /** An fsync does not count if its slot has been overwritten meanwhile. */
  private synchronized void onForced(long number) {
    assert written - number >= 0 : "only a written view is fsynced";
    if (number == written) {
      forced = number;
    }
  }

  @Override
  public boolean isForced() {
    return forced == written;
  }

  /** Writes the file again if it was deleted, and returns whether it was. */
  boolean rewriteDeleted() throws IOException {
    if (!HeldFile.isDeleted(file.toFile())) {
      return false;
    }
    Path draft = file.resolveSibling(DurableFiles.ASIDE_PREFIX + FILE_NAME);
    Files.deleteIfExists(draft);
    FileChannel copy =
        FileChannel.open(
            draft,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      // The blocks are allocated first, so that a write of the node does not wait for that.
      copy.write(ByteBuffer.allocate(2 * SLOT_LENGTH), 0);
      copy.force(true);
      CloseHelper.quietClose(former);
      continueIn(copy);
    } catch (IOException e) {
      CloseHelper.quietClose(copy);
      throw e;
    }
    copy.force(false);
    DurableFiles.rename(draft, file);
    return true;
  }

  private synchronized void continueIn(FileChannel copy) throws IOException {
    ByteBuffer slots = ByteBuffer.allocate(2 * SLOT_LENGTH);
    channel.read(slots, 0);
    copy.write(slots.flip(), 0);
    former = channel;
    channel = copy;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(channel, former);
  }
}
