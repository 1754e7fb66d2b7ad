package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Tags.HandlInst;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoAllocs;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoEvents;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoHops;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoNestedPartyIDs;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoNestedPartySubIDs;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoPartyIDs;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoPartySubIDs;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoSecurityAltID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoStipulations;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoTradingSessions;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoUnderlyingSecurityAltID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoUnderlyingStips;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoUnderlyings;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrdType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossResend;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TimeInForce;

import com.paritytrading.philadelphia.fix44.FIX44Tags;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** What FIX 4.4 defines for the standard header and for the messages that the service handles. */
final class Fix44Dictionary {
  static final int LAST_TAG = 956;
  static final int FIRST_USER_TAG = 5000;

  /** The syntax of a field's value. */
  enum Format {
    TEXT,
    CHARACTER,
    INTEGER,
    DECIMAL,
    DATE,
    TIMESTAMP
  }

  private static final Int2ObjectHashMap<int[]> GROUPS = groups();
  private static final Format[] FORMATS = formats();
  private static final Pattern MESSAGE_TYPES =
      Pattern.compile("[0-9A-HJ-NP-Za-z]|A[A-Z]|B[A-H]|U.+");
  private static final int[] HEADER = {
    34, 35, 43, 49, 50, 52, 56, 57, 90, 91, 97, 115, 116, 122, 128, 129, 142, 143, 144, 145, 212,
    213, 347, 369, 627, 628, 629, 630
  };

  private Fix44Dictionary() {}

  private static Int2ObjectHashMap<int[]> groups() {
    Int2ObjectHashMap<int[]> groups = new Int2ObjectHashMap<>();
    groups.put(NoHops, new int[] {628, 629, 630});
    groups.put(NoPartyIDs, new int[] {448, 447, 452, 802});
    groups.put(NoPartySubIDs, new int[] {523, 803});
    groups.put(NoAllocs, new int[] {79, 661, 736, 467, 539, 80});
    groups.put(NoNestedPartyIDs, new int[] {524, 525, 538, 804});
    groups.put(NoNestedPartySubIDs, new int[] {545, 805});
    groups.put(NoTradingSessions, new int[] {336, 625});
    groups.put(NoSecurityAltID, new int[] {455, 456});
    groups.put(NoEvents, new int[] {865, 866, 867, 868});
    groups.put(NoStipulations, new int[] {233, 234});
    groups.put(NoUnderlyingSecurityAltID, new int[] {458, 459});
    groups.put(NoUnderlyingStips, new int[] {888, 889});
    groups.put(
        NoUnderlyings,
        new int[] {
          311, 312, 309, 305, 457, 462, 463, 310, 763, 313, 542, 315, 241, 242, 243, 244, 245, 246,
          256, 595, 592, 593, 594, 247, 316, 941, 317, 436, 435, 308, 306, 362, 363, 307, 364, 365,
          877, 878, 318, 879, 810, 882, 883, 884, 885, 886, 887
        });

    return groups;
  }

  private static Format[] formats() {
    Format[] formats = new Format[LAST_TAG + 1];
    Arrays.fill(formats, Format.TEXT);
    for (int tag :
        new int[] {
          13, 21, 40, 43, 54, 59, 63, 77, 81, 97, 114, 121, 206, 317, 377, 388, 447, 468, 480, 481,
          497, 525, 528, 544, 589, 590, 591
        }) {
      formats[tag] = Format.CHARACTER;
    }
    for (int tag :
        new int[] {
          34, 78, 201, 203, 226, 232, 244, 315, 369, 386, 423, 427, 452, 453, 454, 457, 460, 462,
          538, 539, 581, 582, 627, 630, 660, 661, 663, 698, 711, 775, 788, 802, 803, 804, 805, 835,
          836, 837, 838, 840, 841, 842, 843, 844, 846, 847, 854, 864, 865, 875, 887, 919
        }) {
      formats[tag] = Format.INTEGER;
    }
    for (int tag :
        new int[] {
          12, 38, 44, 80, 99, 110, 111, 140, 152, 192, 202, 210, 211, 218, 223, 227, 228, 231, 236,
          245, 246, 316, 389, 435, 436, 469, 516, 640, 662, 697, 810, 849, 867, 879, 882, 883, 884,
          885, 886, 898
        }) {
      formats[tag] = Format.DECIMAL;
    }
    for (int tag :
        new int[] {
          64, 75, 193, 224, 225, 229, 240, 241, 242, 247, 432, 541, 542, 696, 701, 866, 873, 874,
          915, 916, 917
        }) {
      formats[tag] = Format.DATE;
    }
    for (int tag : new int[] {52, 60, 122, 126, 168, 586, 629}) {
      formats[tag] = Format.TIMESTAMP;
    }

    return formats;
  }

  static boolean isStandard(int tag) {
    return tag >= 1 && tag <= LAST_TAG;
  }

  static boolean isHeader(int tag) {
    return Arrays.binarySearch(HEADER, tag) >= 0;
  }

  /** Returns whether a tag is the count that starts a repeating group. */
  static boolean isGroup(int tag) {
    return GROUPS.containsKey(tag);
  }

  /** Returns a tag's position within each entry of a group, or -1 if it is not a member. */
  static int positionIn(int group, int tag) {
    int[] members = GROUPS.get(group);
    int position = members.length - 1;
    while (position >= 0 && members[position] != tag) {
      position--;
    }
    return position;
  }

  static Format format(int tag) {
    return isStandard(tag) ? FORMATS[tag] : Format.TEXT;
  }

  /** Returns the valid characters of a field that controls how an order is handled, or null. */
  static @Nullable String values(int tag) {
    return switch (tag) {
      case PossDupFlag, PossResend -> "YN";
      case HandlInst -> "123";
      case OrdType -> "123456789ABCDEFGHIJKLMP";
      case FIX44Tags.Side -> "123456789ABCDEFG";
      case TimeInForce -> "01234567";
      default -> null;
    };
  }

  /** Returns whether a MsgType is standard or user-defined. */
  static boolean isMessageType(CharSequence type) {
    return MESSAGE_TYPES.matcher(type).matches();
  }
}
