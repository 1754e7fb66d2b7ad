package io.hotpair.fix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hotpair.fix.FixOperation.Kind;
import io.hotpair.fuzz.SampleTargets;
import io.hotpair.fuzz.Target;
import io.hotpair.gateway.access.FileContent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Fuzz targets for the FIX gateway and its service. In the seeds, | stands for the delimiter. */
public final class FixTargets {
  private static final String LOGON =
      "35=A|49=DESK|56=HOTPAIR|34=1|52=19700101-00:00:00|98=0|108=30|";
  private static final String CREDENTIALS = "553=user|554=secret|95=3|96=a|b|";

  private FixTargets() {}

  public static List<Target> all() throws IOException {
    List<Target> targets = new ArrayList<>();
    targets.add(
        new Target(
            "fix-stream", FixTargets::frame, List.of(bytes(framed(LOGON) + framed("35=0|")))));
    targets.add(new Target("fix-message", FixTargets::parse, List.of(bytes(LOGON + CREDENTIALS))));
    targets.add(
        Target.ofFile(
            "fix-passwords",
            IOException.class,
            file -> FixPassword.parse(FileContent.of(file)),
            Target.texts("# comment\nDESK user 100000 c2FsdA== " + "A".repeat(43) + "=\n")));
    targets.addAll(SampleTargets.ofService("fix", FixService::new, false, session()));
    return targets;
  }

  /** The input arrives in two reads, as TCP may deliver it. */
  private static boolean frame(byte[] input) throws IOException {
    FixFrames frames = new FixFrames();
    int messages = 0;
    int half = input.length / 2;
    for (byte[] part :
        List.of(Arrays.copyOf(input, half), Arrays.copyOfRange(input, half, input.length))) {
      ReadableByteChannel channel = Channels.newChannel(new ByteArrayInputStream(part));
      while (frames.read(channel) > 0) {
        for (; frames.hasNext(); frames.take()) {
          parse(Target.copy(frames.buffer(), frames.offset(), frames.length()));
          messages++;
        }
      }
    }
    return messages > 0 && !frames.hasSkippedBytes();
  }

  /** Reads a body as a later message of a session, and as its Logon. */
  private static boolean parse(byte[] input) {
    UnsafeBuffer body = new UnsafeBuffer(input);
    MessageFilter filter = new MessageFilter();
    requireNoPassword(filter.result(), filter.filter(body, 0, input.length));
    try {
      LogonRequest logon = LogonRequest.parse(body, 0, input.length);
      logon.sequence();
      logon.heartbeatSeconds();
      DirectBuffer text = logon.text(TradingDays.endingAt(0));
      requireNoPassword(text, text.capacity());
      return true;
    } catch (ProtocolException e) {
      return false;
    }
  }

  private static void requireNoPassword(DirectBuffer forwarded, int length) {
    String text = '\1' + new String(Target.copy(forwarded, 0, length), ISO_8859_1);
    if (text.contains("\001554=")) {
      throw new AssertionError("a password would reach the journal");
    }
  }

  /** The operations that the gateway sends for a session in which two orders trade. */
  private static List<byte[]> session() {
    List<String> messages =
        List.of(
            "35=D|11=a|1=acct|55=1|54=1|38=10|40=2|44=100.5|59=0|60=19700101-00:00:00|",
            "35=D|11=b|55=1|54=2|38=4|40=2|44=100|60=19700101-00:00:00|",
            "35=G|11=c|41=a|55=1|54=1|38=8|40=2|44=99|60=19700101-00:00:00|",
            "35=2|7=1|16=0|",
            "35=1|112=test|",
            "35=4|123=Y|36=8|",
            "35=F|11=d|41=b|55=1|54=2|60=19700101-00:00:00|");
    List<byte[]> operations = new ArrayList<>();
    operations.add(operation(Kind.LOGON, new SessionPolicy(true, true, 0).encode(), 80_000, LOGON));
    for (String message : messages) {
      String header =
          "|49=DESK|56=HOTPAIR|34=" + (operations.size() + 1) + "|52=19700101-00:00:00|";
      operations.add(
          operation(Kind.MESSAGE, FixSessions.FIRST_OWNER, 1, message.replaceFirst("\\|", header)));
    }
    operations.add(operation(Kind.HEARTBEAT_DUE, FixSessions.FIRST_OWNER, 1, ""));
    operations.add(operation(Kind.RESET, FixSessions.FIRST_OWNER, 1, LOGON + "141=Y|"));
    return operations;
  }

  private static byte[] operation(Kind kind, long owner, long connection, String text) {
    UnsafeBuffer operation = new UnsafeBuffer(new byte[FixOperation.TEXT + text.length()]);
    FixOperation.begin(operation, kind, owner, connection);
    operation.putBytes(FixOperation.TEXT, bytes(text));
    return operation.byteArray();
  }

  private static String framed(String body) {
    String message = "8=FIX.4.4|9=" + body.length() + "|" + body;
    int checksum = message.replace('|', '\1').chars().sum() % 256;
    return message + String.format(Locale.ROOT, "10=%03d|", checksum);
  }

  private static byte[] bytes(String text) {
    return text.replace('|', '\1').getBytes(ISO_8859_1);
  }
}
