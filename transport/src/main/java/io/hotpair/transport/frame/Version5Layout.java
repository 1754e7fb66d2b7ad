package io.hotpair.transport.frame;

/**
 * The size of each message in version 5 of the wire protocol. The generated decoders know only the
 * current sizes, and they read every version-5 field without looking at the frame's block length.
 * These values are released and never change.
 */
enum Version5Layout {
  HEARTBEAT(257, 157, 20, 0),
  ACK(514, 36, 0, 0),
  VIEW(771, 67, 61, 0),
  ADMIT_REQUEST(1028, 32, 0, 0),
  ALIGN_REQUEST(1285, 40, 0, 0),
  ALIGN_REPLY(1542, 64, 0, 0),
  CATCH_UP_REQUEST(1799, 40, 0, 0),
  CATCH_UP(2056, 24, 0, 1),
  SNAPSHOT_REQUEST(2313, 48, 0, 0),
  SNAPSHOT_CHUNK(2570, 56, 0, 1),
  JOIN(2827, 121, 0, 5),
  WELCOME(3084, 52, 0, 1),
  OUTPUTS_REQUEST(3341, 40, 0, 0),
  OUTPUTS_REPLY(3598, 32, 0, 0),
  STOPPED(3855, 24, 0, 0),
  READY(4112, 16, 0, 0),
  PREPARE(4369, 24, 0, 1),
  PROMISE(4626, 88, 0, 1),
  SPEAKS(4883, 16, 0, 0),
  SESSION_OPEN(5140, 12, 0, 2),
  OFFER(5397, 16, 0, 1),
  KEEP_ALIVE(5654, 8, 0, 0),
  SESSION_CLOSE(5911, 8, 0, 0),
  ANSWERED(6168, 20, 0, 0),
  FOLLOW(6425, 48, 0, 3),
  QUERY(6682, 25, 0, 1),
  SESSION_NAME(6939, 8, 0, 1),
  ANSWER(7710, 29, 0, 1),
  RELAYED(10280, 8, 0, 1),
  RELAY_REQUEST(10537, 13, 0, 0);

  static final int VERSION = 5;

  /** Template ids are multiples of this. */
  private static final int TEMPLATE_STEP = 257;

  private static final Version5Layout[] BY_STEP =
      new Version5Layout[RELAY_REQUEST.templateId / TEMPLATE_STEP + 1];

  static {
    for (Version5Layout layout : values()) {
      BY_STEP[layout.templateId / TEMPLATE_STEP] = layout;
    }
  }

  final int templateId;
  final int blockLength;

  /** The length of one entry of the repeating group, or 0 without a group. */
  final int entryLength;

  /** The number of variable-length fields. */
  final int dataFields;

  Version5Layout(int templateId, int blockLength, int entryLength, int dataFields) {
    this.templateId = templateId;
    this.blockLength = blockLength;
    this.entryLength = entryLength;
    this.dataFields = dataFields;
  }

  /** Returns null if version 5 has no such message. */
  static Version5Layout of(int templateId) {
    int step = templateId / TEMPLATE_STEP;
    return templateId % TEMPLATE_STEP == 0 && step < BY_STEP.length ? BY_STEP[step] : null;
  }
}
