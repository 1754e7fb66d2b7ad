package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the released service versions still produce identical bytes, so that old journals
 * replay correctly.
 */
class LegacyRulesTest {
  private static final String[] ORDERS = {
    "38=%d|40=2|44=10.25|",
    "38=%d|40=2|44=10.5|59=1|",
    "38=%d|40=2|44=10|59=3|",
    "38=%d|40=2|44=10.5|59=4|",
    "38=%d|40=1|",
    "38=%d|40=1|59=4|",
    "38=%d|40=3|99=1|",
    "38=%d|40=2|44=10.25|97=Y|",
    "38=%d|40=2|44=10.25|110=1|18=6|",
    "38=%d.5|40=2|44=1|"
  };
  private static final String[] SYMBOLS = {"5", "5", "5", "5", "6", "70000", "99999999999", "ACME"};
  private static final String[] REPLACES = {"", "54=1|55=5|", "54=2|55=77|", "40=2|59=4|", "97=Y|"};
  private static final String[] SESSION = {
    "7=1|16=0|", "16=0|", "36=2|", "36=%d|", "123=Y|36=%d|", "112=ping|", ""
  };

  private FixServiceDriver served;
  private final Random random = new Random(46);
  private final UnsafeBuffer command = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  private final OrderCommands commands = new OrderCommands();

  private long lastOrder = FixOrders.FIRST_ID;

  private String one(String... texts) {
    return texts[random.nextInt(texts.length)];
  }

  private String application(char type) {
    String rest = "11=" + random.nextInt(40) + "|60=x|";
    if (type == 'D') {
      String side = "54=" + (1 + random.nextInt(2)) + "|55=" + one(SYMBOLS) + "|";
      return rest + side + one(ORDERS).formatted(random.nextInt(20));
    }
    rest += "41=" + random.nextInt(40) + "|" + one(REPLACES);
    return type == 'F' ? rest : rest + "38=" + random.nextInt(20) + "|44=" + one("10.25|", "10|");
  }

  private void logOn(String compId, long next) {
    String header = "35=A|49=" + compId + "|56=HOTPAIR|52=x|98=0|34=";
    long number = Math.max(1, next + random.nextInt(5) - 1);
    Kind kind = compId.equals("AUDIT") ? Kind.DROP_COPY_LOGON : Kind.LOGON;
    served.offer(kind, 0, 0, header + number + one("|108=30|", "|108=0|", "|", "|108=9|141=Y|"));
  }

  /** Changes a recent order from a non-FIX client. */
  private void operate() {
    long id = lastOrder - random.nextInt(10);
    boolean isCancel = random.nextBoolean();
    served.apply(
        command,
        isCancel
            ? commands.cancelOrder(command, 0, id)
            : commands.reduceOrder(command, 0, id, 1 + random.nextInt(5)));
  }

  @ParameterizedTest
  @CsvSource({"2, -1078907028", "4, 244724125", "6, 1034746444"})
  void shouldKeepTheFaultsOfTheRelease(int version, int releasedHash) {
    served = FixServiceDriver.ready(version);
    served.logOn("KÖLN", Kind.LOGON, 1);
    served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 1);
    LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);
    String terms = "|54=1|38=5|40=2|44=10|60=x|";
    for (String message :
        List.of(
            "D11=Ä-1|1=Köln|55=5" + terms,
            "D11=Ö-1|55=5" + terms,
            "D11=2|55=É" + terms,
            "D11=3|55=5|21=é" + terms,
            "D11=4|55=5|54=1|38=½|40=2|44=10|60=x|",
            "G11=Å-2|41=Ü-1|55=5" + terms,
            "F11=ç|41=Ü-2|60=x|",
            "Ñ",
            "4123=Y|36=NEXT|",
            "4123=Y|36=1|",
            "1112=à|")) {
      long next = served.next(alice);
      String fields = message.substring(1).replace("NEXT", Long.toString(next));
      served.say(alice, "ALICE", message.charAt(0), next, fields);
    }
    assertEquals(releasedHash, 31 * served.take().hashCode() + served.snapshotHash());
  }

  @ParameterizedTest
  @CsvSource({"2, -1360438", "3, -377152678", "4, -377152678"})
  void shouldProduceTheSameBytesAsTheRelease(int version, int releasedHash) {
    served = FixServiceDriver.ready(version);
    LogonAnswer[] sessions = {
      served.logOn("ALICE", Kind.LOGON, 1), served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 1)
    };
    String[] names = {"ALICE", "AUDIT"};
    int hash = 0;
    int count = 0;
    for (int i = 0; i < 20_000; i++) {
      if (i % 5_000 == 4_999) {
        hash = 31 * hash + served.snapshotHash();
        served = served.restored();
      }
      int who = random.nextInt(10) == 0 ? 1 : 0;
      long next = served.next(sessions[who]);
      char type = "DDDDDDFFGGG14205AR".charAt(random.nextInt(18));
      boolean isApplication = "DFG".indexOf(type) >= 0;
      long number = random.nextInt(20) == 0 ? next + random.nextInt(4) - 2 : next;
      String rest =
          isApplication ? application(type) : one(SESSION).formatted(next + random.nextInt(3));
      if (random.nextInt(50) == 0) {
        logOn(names[who], next);
        LogonAnswer again = served.logOn(names[who], Kind.LOGON, served.next(sessions[who]));
        sessions[who] = again;
      } else if (random.nextInt(20) == 0) {
        operate();
      } else {
        served.say(sessions[who], names[who], type, number, one("", "", "43=Y|") + rest);
      }
      for (String said : served.take()) {
        hash = 31 * hash + said.hashCode();
        int order = said.indexOf("|37=" + FixOrders.FIRST_ID / 1_000_000);
        if (order > 0) {
          lastOrder = Long.parseLong(said.substring(order + 4, said.indexOf('|', order + 4)));
        }
        count++;
      }
    }
    assertTrue(count > 10_000, "only " + count + " messages");
    assertEquals(releasedHash, hash);
  }
}
