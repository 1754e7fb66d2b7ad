package io.hotpair.engine.kernel.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.sbe.RulesDecoder;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Reads a RULES record. Such records are very rare, so the methods may allocate. */
public final class RulesRecord {
  /** With this many characters, the record fits the least maximum length of an operation. */
  private static final int MAX_NAME_LENGTH = 160;

  private RulesRecord() {}

  /**
   * Returns the bytes that follow the versions, from rules version 8 on. Of a long name they hold
   * the end, where class names differ.
   */
  public static byte[] encodeName(@Nullable String serviceName) {
    String name = Objects.requireNonNullElse(serviceName, "");
    return name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH)).getBytes(UTF_8);
  }

  /**
   * Checks that a record was written for this node's service (S4). An absent name matches any.
   *
   * @param ownName the result of {@link #encodeName}.
   * @throws IllegalStateException if the names differ.
   */
  public static void requireService(Operation record, byte[] ownName) {
    String name = serviceName(record.buffer(), record.offset(), record.length());
    String own = new String(ownName, UTF_8);
    if (!name.isEmpty() && !own.isEmpty() && !name.equals(own)) {
      throw new IllegalStateException(
          "the cluster runs the service '"
              + name
              + "', but this node runs '"
              + own
              + "', so it has stopped. Nothing is lost. "
              + SnapshotHeader.OTHER_SERVICE_REMEDY
              + ". If a new cluster was created with the wrong service, create it again in empty"
              + " directories");
    }
  }

  /** Returns the service's name in a record's payload, or an empty string. */
  public static String serviceName(DirectBuffer buffer, int payloadOffset, int payloadLength) {
    return buffer.getStringWithoutLengthUtf8(
        payloadOffset + RulesDecoder.BLOCK_LENGTH, payloadLength - RulesDecoder.BLOCK_LENGTH);
  }

  /** Returns the rules version that takes effect with the record. */
  public static RuleVersions next(DirectBuffer buffer, int payloadOffset) {
    RulesDecoder rules = decoder(buffer, payloadOffset);
    return new RuleVersions(rules.hotpair(), rules.service());
  }

  /** Returns the rules version that was in effect before the record. */
  public static RuleVersions former(DirectBuffer buffer, int payloadOffset) {
    RulesDecoder rules = decoder(buffer, payloadOffset);
    return new RuleVersions(rules.formerHotpair(), rules.formerService());
  }

  private static RulesDecoder decoder(DirectBuffer buffer, int payloadOffset) {
    return new RulesDecoder()
        .wrap(buffer, payloadOffset, RulesDecoder.BLOCK_LENGTH, RulesDecoder.SCHEMA_VERSION);
  }
}
