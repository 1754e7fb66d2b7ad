package io.hotpair.fix;

import static io.hotpair.fix.FixText.filtered;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFilterTest {
  private static final String HEADER = "49=ALICE|56=HOTPAIR|34=2|52=x|";

  @Test
  void shouldLeaveAnOrdinaryOrderUnchanged() {
    String order = "35=D|" + HEADER + "11=a|453=2|448=x|448=y|58=554=x|9001=own|";
    assertEquals(order, filtered(order));
  }

  @Test
  void shouldRemoveCredentialsFromEveryMessageType() {
    String credentials =
        "554=a|925=b|95=6|96=c|44=1|90=1|91=d|93=1|89=e|212=1|213=f|1401=1|1402=g|1404=h|96=i|";
    for (String type : List.of("0", "5", "D", "BF", "U1")) {
      String start = "35=" + type + "|" + HEADER;
      assertEquals(start + "11=a|", filtered(start + credentials + "11=a|"));
    }
  }

  @Test
  void shouldKeepOnlyTheHeaderOfALogonOrUserRequest() {
    for (String type : List.of("A", "BE")) {
      String start = "35=" + type + "|" + HEADER;
      assertEquals(start, filtered(start + "553=al|554=a|925=b|20001=key|"));
    }
  }

  @Test
  void shouldPassOnNothingFromAMalformedFieldOn() {
    String start = "35=D|" + HEADER;
    for (String field : List.of("0554=a|", " 554=a|", "554a|", "554=a|b|", "49=BOB|", "34=9|")) {
      String reason = field.contains("554") ? "0" : "13";
      assertEquals(start + "0=" + reason, filtered(start + field + "11=a|"), field);
    }
  }

  @Test
  void shouldHaveRoomForTheLongestMalformedMessage() {
    String start = "35=D|58=" + "x".repeat(FixFrames.MAX_BODY_LENGTH - 10) + "|";
    assertEquals(start + "0=0", filtered(start + "|"));
  }
}
