package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * Identifies and validates the messages of one SBE schema. A message must have exactly the expected
 * schema version and length. It may consist only of fixed-length fields, optionally followed by one
 * repeating group of fixed-length entries. After setup, an instance does not change or allocate.
 */
public final class MessageForm {
  /** The value that {@link #templateId} returns if the bytes are not a valid message. */
  public static final int NONE = -1;

  private static final int MAX_TEMPLATES = 64;
  private static final int GROUP_HEADER_LENGTH = 2 * Short.BYTES;

  private final int schemaId;
  private final int version;

  /** The block length by template id, or {@link #NONE} for an unregistered id. */
  private final int[] blockLengths = new int[MAX_TEMPLATES];

  /** The length of a group entry by template id, or 0 if the message has no group. */
  private final int[] entryLengths = new int[MAX_TEMPLATES];

  /** Creates an instance for a schema version, with no message types registered. */
  public MessageForm(int schemaId, int version) {
    this.schemaId = schemaId;
    this.version = version;
    Arrays.fill(blockLengths, NONE);
  }

  /**
   * Registers a message type without a repeating group.
   *
   * @param templateId the message's template id, below 64
   * @param blockLength the length of the message's fields, in bytes
   */
  public MessageForm with(int templateId, int blockLength) {
    return with(templateId, blockLength, 0);
  }

  /**
   * Registers a message type with a repeating group.
   *
   * @param templateId the message's template id, below 64
   * @param blockLength the length of the fields before the group, in bytes
   * @param entryLength the length of each group entry, in bytes
   */
  public MessageForm with(int templateId, int blockLength, int entryLength) {
    blockLengths[templateId] = blockLength;
    entryLengths[templateId] = entryLength;
    return this;
  }

  /**
   * Returns the template id of the message in the given bytes, or {@link #NONE} if the bytes are
   * not a valid message.
   */
  public int templateId(DirectBuffer buffer, int offset, int length) {
    if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
      return NONE;
    }
    int templateId = number(buffer, offset + MessageHeaderDecoder.templateIdEncodingOffset());
    boolean isMessage =
        templateId < MAX_TEMPLATES
            && number(buffer, offset + MessageHeaderDecoder.schemaIdEncodingOffset()) == schemaId
            && number(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) == version
            && number(buffer, offset + MessageHeaderDecoder.blockLengthEncodingOffset())
                == blockLengths[templateId]
            && hasExactLength(templateId, buffer, offset, length);
    return isMessage ? templateId : NONE;
  }

  private boolean hasExactLength(int templateId, DirectBuffer buffer, int offset, int length) {
    int groupOffset = MessageHeaderDecoder.ENCODED_LENGTH + blockLengths[templateId];
    int entryLength = entryLengths[templateId];
    if (entryLength == 0) {
      return length == groupOffset;
    }
    int entriesOffset = groupOffset + GROUP_HEADER_LENGTH;
    return length >= entriesOffset
        && number(buffer, offset + groupOffset) == entryLength
        && length
            == entriesOffset + entryLength * number(buffer, offset + groupOffset + Short.BYTES);
  }

  /** Describes the header of an invalid message, for use in error messages. */
  static String describe(DirectBuffer buffer, int offset, int length) {
    if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
      return "shorter than a message header";
    }
    return new MessageHeaderDecoder().wrap(buffer, offset) + ", " + length + " bytes in all";
  }

  private static int number(DirectBuffer buffer, int at) {
    return buffer.getShort(at, ByteOrder.LITTLE_ENDIAN) & 0xffff;
  }
}
