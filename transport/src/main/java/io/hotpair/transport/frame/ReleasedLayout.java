package io.hotpair.transport.frame;

/**
 * The size of each message in versions 5 to 9 of the wire protocol. The generated decoders know
 * only the current sizes, and they read every field of a frame's version without looking at the
 * frame's block length. These values are released and never change.
 */
enum ReleasedLayout {
  HEARTBEAT(257, 157, 237, 20, 0),
  ACK(514, 36, 36, 0, 0),
  VIEW(771, 67, 139, 61, 0),
  ADMIT_REQUEST(1028, 32, 32, 0, 0),
  ALIGN_REQUEST(1285, 40, 44, 0, 0),
  ALIGN_REPLY(1542, 64, 112, 0, 0),
  CATCH_UP_REQUEST(1799, 40, 40, 0, 0),
  CATCH_UP(2056, 24, 24, 0, 1),
  SNAPSHOT_REQUEST(2313, 48, 48, 0, 0),
  SNAPSHOT_CHUNK(2570, 56, 56, 0, 1),
  JOIN(2827, 121, 185, 0, 5),
  WELCOME(3084, 52, 116, 0, 1),
  OUTPUTS_REQUEST(3341, 40, 40, 0, 0),
  OUTPUTS_REPLY(3598, 32, 32, 0, 0),
  STOPPED(3855, 24, 24, 0, 0),
  READY(4112, 16, 16, 0, 0),
  PREPARE(4369, 24, 88, 0, 1),
  PROMISE(4626, 88, 88, 0, 1),
  SPEAKS(4883, 16, 16, 0, 0),
  SESSION_OPEN(5140, 12, 12, 0, 2),
  OFFER(5397, 16, 16, 0, 1),
  KEEP_ALIVE(5654, 8, 8, 0, 0),
  SESSION_CLOSE(5911, 8, 8, 0, 0),
  ANSWERED(6168, 20, 20, 0, 0),
  FOLLOW(6425, 48, 48, 0, 3),
  QUERY(6682, 25, 25, 0, 1),
  SESSION_NAME(6939, 8, 8, 0, 1),
  SESSION_CHECK(7196, 6, 12, 1),
  OFFER_BATCH(7453, 6, 16, 1),
  ANSWER(7710, 29, 29, 0, 1),
  ANSWER_BATCH(7967, 6, 28, 1),
  PAUSE(8224, 7, 9, 0),
  CONFIRM(8481, 8, 40, 0),
  POSITION_QUERY(8738, 8, 33, 2),
  RELAYED(10280, 8, 8, 0, 1),
  RELAY_REQUEST(10537, 13, 13, 0, 0),
  FORCED(10794, 9, 12, 0),
  SITE_REPORT(11051, 9, 36, 0);

  static final int OLDEST = 5;
  static final int NEWEST = 9;

  /** The newest version that a build of the oldest version accepts. */
  static final int COMPATIBLE = OLDEST + 1;

  /** Template ids are multiples of this. */
  private static final int TEMPLATE_STEP = 257;

  private static final ReleasedLayout[] BY_STEP =
      new ReleasedLayout[SITE_REPORT.templateId / TEMPLATE_STEP + 1];

  static {
    for (ReleasedLayout layout : values()) {
      BY_STEP[layout.templateId / TEMPLATE_STEP] = layout;
    }
  }

  final int templateId;

  /** The first of these versions that has the message. */
  final int since;

  private final int blockLength5;

  /** The block length from version 6 on. */
  private final int laterBlockLength;

  /** The length of one entry of the repeating group, or 0 without a group. */
  final int entryLength;

  /** The number of variable-length fields. */
  final int dataFields;

  /** Declares a message that version 5 has. */
  ReleasedLayout(
      int templateId, int blockLength5, int laterBlockLength, int entryLength, int dataFields) {
    this(templateId, OLDEST, blockLength5, laterBlockLength, entryLength, dataFields);
  }

  /** Declares a message that a later version has added. */
  ReleasedLayout(int templateId, int since, int blockLength, int dataFields) {
    this(templateId, since, 0, blockLength, 0, dataFields);
  }

  ReleasedLayout(
      int templateId,
      int since,
      int blockLength5,
      int laterBlockLength,
      int entryLength,
      int dataFields) {
    this.templateId = templateId;
    this.since = since;
    this.blockLength5 = blockLength5;
    this.laterBlockLength = laterBlockLength;
    this.entryLength = entryLength;
    this.dataFields = dataFields;
  }

  int blockLength(int version) {
    return version == OLDEST ? blockLength5 : laterBlockLength;
  }

  /** Returns null if the version has no such message. */
  static ReleasedLayout of(int version, int templateId) {
    int step = templateId / TEMPLATE_STEP;
    ReleasedLayout layout =
        templateId % TEMPLATE_STEP == 0 && step < BY_STEP.length ? BY_STEP[step] : null;
    return layout == null || version < layout.since ? null : layout;
  }
}
