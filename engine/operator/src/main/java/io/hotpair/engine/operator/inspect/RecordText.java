package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.engine.kernel.state.RulesRecord;
import io.hotpair.engine.kernel.state.WindowField;
import io.hotpair.engine.process.loading.HexCodec;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.report.Json;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.AdmitDecoder;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.LinkMoveDecoder;
import io.hotpair.journal.sbe.OutputDecoder;
import io.hotpair.journal.sbe.QueryDecoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesDecoder;
import io.hotpair.journal.sbe.SessionOpenedDecoder;
import io.hotpair.transport.frame.ClusterId;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Renders the current record of a scan as text, JSON or CSV. */
final class RecordText {
  static final String CSV_HEADER =
      "sequence,epoch,timestampNs,time,kind,session,clientSequence,length,payload,sessionName,"
          + "clientKey";

  private final ServiceKind service;
  private final Senders senders;
  private final ServiceCodec codec;
  private List<String> streams;

  RecordText(ServiceKind service, Senders senders) {
    this.senders = senders;
    this.service = service;
    codec = service.newCodec();
  }

  String line(RecordFlyweight record, boolean isHexShown) {
    StringBuilder out = new StringBuilder();
    out.append(record.sequence()).append(" e").append(record.epoch()).append(' ');
    out.append(Timestamps.text(record.timestampNs())).append(' ').append(record.kind());
    if (record.sessionId() != 0
        && record.kind() != RecordKind.OUTPUT
        && record.kind() != RecordKind.RULES) {
      out.append(" session ").append(record.sessionId());
    }
    if (record.clientSequence() != 0 || record.kind() == RecordKind.LINK_MOVE) {
      out.append(record.kind() == RecordKind.TIMER ? " timer " : " #");
      out.append(record.clientSequence());
    }
    if (hasPayload(record)) {
      appendPayload(record, out.append(' '));
    }
    if (isHexShown && record.payloadLength() > 0) {
      out.append(" 0x").append(hex(record, 0));
    }
    Sender sender = senders.current();
    return out.append(sender == null ? "" : sender.suffix()).toString();
  }

  Json json(RecordFlyweight record, boolean isHexShown) {
    Json json = new Json();
    json.put("sequence", record.sequence())
        .put("epoch", record.epoch())
        .put("timestampNs", record.timestampNs())
        .put("time", Timestamps.text(record.timestampNs()))
        .put("kind", record.kind().name())
        .put("session", record.sessionId())
        .put("clientSequence", record.clientSequence())
        .put("length", record.payloadLength());
    if (hasPayload(record)) {
      appendPayload(record, json.member("payload"));
    }
    if (isHexShown) {
      json.put("hex", hex(record, 0));
    }
    Sender sender = senders.current();
    return sender == null ? json : sender.addTo(json);
  }

  CharSequence csv(RecordFlyweight record) {
    StringBuilder line = new StringBuilder();
    line.append(record.sequence()).append(',').append(record.epoch()).append(',');
    line.append(record.timestampNs()).append(',').append(Timestamps.text(record.timestampNs()));
    line.append(',').append(record.kind()).append(',').append(record.sessionId()).append(',');
    line.append(record.clientSequence()).append(',').append(record.payloadLength()).append(',');
    if (hasPayload(record)) {
      StringBuilder payload = new StringBuilder();
      appendPayload(record, payload);
      line.append(csvField(payload.toString()));
    }
    Sender sender = Objects.requireNonNullElse(senders.current(), Sender.ANONYMOUS);
    line.append(',').append(csvField(sender.name()));
    return line.append(',').append(csvField(sender.clientKey()));
  }

  private static String csvField(@Nullable String text) {
    return text == null ? "?" : Csv.field(text);
  }

  /** An empty SESSION_CLOSE record may stand for a reason. */
  private boolean hasPayload(RecordFlyweight record) {
    return record.payloadLength() > 0
        || (record.kind() == RecordKind.SESSION_CLOSE && senders.closeReason() != null);
  }

  /** Appends the payload as a JSON object, or {@code {}} if there is no payload. */
  private void appendPayload(RecordFlyweight record, StringBuilder out) {
    if (record.kind() == RecordKind.OPERATION) {
      codec.describeOperation(
          record.buffer(),
          record.payloadOffset(),
          LinkSession.operationLength(record.sessionId(), record.payloadLength()),
          out);
      return;
    }
    Json json = new Json();
    if (hasForm(record)) {
      ownPayload(record, json);
    } else {
      json.put("hex", hex(record, 0));
    }
    out.append(json);
  }

  /** Returns the payload in hex, starting at the given index. */
  private static String hex(RecordFlyweight record, int from) {
    return HexCodec.hex(
        record.buffer(), record.payloadOffset() + from, record.payloadLength() - from);
  }

  /** Returns whether the payload of an internal record has the length that its kind requires. */
  static boolean hasForm(RecordFlyweight record) {
    int length = record.payloadLength();
    return switch (record.kind()) {
      case EPOCH_START -> length == LossField.ofStored(record).payloadLength();
      case ADMIT, CANCEL_ADMIT -> length == AdmitDecoder.BLOCK_LENGTH;
      case RULES -> length >= RulesDecoder.BLOCK_LENGTH;
      case SESSION_OPEN -> {
        int fixed = SessionOpenedDecoder.BLOCK_LENGTH;
        int at = record.payloadOffset() + fixed;
        yield length >= fixed + Integer.BYTES
            && (record.buffer().getInt(at, ByteOrder.LITTLE_ENDIAN)
                    == length - fixed - Integer.BYTES
                || window(record) != WindowField.ABSENT);
      }
      case SESSION_NAME -> nameRequest(record) != null;
      case LINK_MOVE -> length == LinkMoveDecoder.BLOCK_LENGTH;
      case OUTPUT -> length >= OutputDecoder.BLOCK_LENGTH;
      case QUERY -> length >= QueryDecoder.BLOCK_LENGTH;
      case SESSION_CLOSE -> length <= 1;
      case OPERATION, TIMER, NULL_VAL -> length == 0;
    };
  }

  private static void putLoss(RecordFlyweight record, Json json) {
    LossField loss = LossField.ofStored(record);
    if (loss.isPresent()) {
      json.put("lossEpoch", loss.epoch()).put("lossCause", loss.cause().name());
    }
    if (loss.firstReplaced() != 0) {
      json.put("firstReplaced", loss.firstReplaced());
    }
  }

  private static int window(RecordFlyweight record) {
    return WindowField.ofOpening(record.buffer(), record.payloadOffset(), record.payloadLength());
  }

  static NameRequest nameRequest(RecordFlyweight record) {
    return NameRequest.decode(record.buffer(), record.payloadOffset(), record.payloadLength());
  }

  private void ownPayload(RecordFlyweight record, Json json) {
    DirectBuffer buffer = record.buffer();
    int at = record.payloadOffset();
    switch (record.kind()) {
      case EPOCH_START -> {
        EpochStartDecoder start = epochStart(record);
        json.put("version", start.version())
            .put("previousEpoch", start.previousEpoch())
            .put("primaryIncarnation", start.primaryIncarnation())
            .put("primaryId", start.primaryId());
        if (start.isForced() == 1) {
          json.put("forced", true);
        }
        putLoss(record, json);
      }
      case ADMIT, CANCEL_ADMIT -> {
        AdmitDecoder admit = new AdmitDecoder();
        admit.wrap(buffer, at, AdmitDecoder.BLOCK_LENGTH, AdmitDecoder.SCHEMA_VERSION);
        json.put("version", admit.version())
            .put("incarnation", admit.incarnation())
            .put("nodeId", admit.nodeId());
      }
      case SESSION_OPEN -> {
        SessionOpenedDecoder opened = new SessionOpenedDecoder();
        opened.wrap(
            buffer, at, SessionOpenedDecoder.BLOCK_LENGTH, SessionOpenedDecoder.SCHEMA_VERSION);
        json.put("responseStreamId", opened.responseStreamId())
            .put("responseChannel", opened.responseChannel());
        if (window(record) != WindowField.ABSENT) {
          json.put("window", window(record));
        }
      }
      case SESSION_NAME -> {
        NameRequest request = nameRequest(record);
        json.put("action", request.action().name())
            .put("name", request.name())
            .put("generation", request.generation())
            .put("holderId", request.holderId());
      }
      case LINK_MOVE -> {
        LinkMove move = LinkMove.decode(RecordNumbers.storedLinkPosition(record), buffer, at);
        json.put("formerNumber", move.formerNumber())
            .put("outputEpoch", move.epoch())
            .put("sourceCluster", ClusterId.text(move.clusterId()));
      }
      case RULES -> {
        RuleVersions next = RulesRecord.next(buffer, at);
        json.put("hotpairRules", next.hotpair()).put("serviceRules", next.service());
        putLoss(record, json);
      }
      case OUTPUT -> {
        if (SessionIds.isInProcess(record.sessionId())) {
          json.put("stream", streamName((int) -record.sessionId()));
        } else {
          json.put("owner", record.sessionId());
        }
        OutputDecoder output = output(record);
        json.put("madeBy", output.madeBy()).put("previousEpoch", output.previousEpoch());
        int fixed = OutputDecoder.BLOCK_LENGTH;
        codec.describeOutput(
            buffer, at + fixed, record.payloadLength() - fixed, json.member("output"));
      }
      case QUERY -> json.put("question", hex(record, QueryDecoder.BLOCK_LENGTH));
      case SESSION_CLOSE -> json.put("reason", senders.closeReason());
      case OPERATION, TIMER, NULL_VAL -> {
        // These kinds have no internal payload.
      }
    }
  }

  /** Returns a stream's name, or its number if the selected service has no such stream. */
  private String streamName(int stream) {
    if (streams == null) {
      streams = StreamNames.of(service.newService());
    }
    return stream <= streams.size() ? streams.get(stream - 1) : Integer.toString(stream);
  }

  static EpochStartDecoder epochStart(RecordFlyweight record) {
    int at = record.payloadOffset();
    return new EpochStartDecoder()
        .wrap(
            record.buffer(), at, EpochStartDecoder.BLOCK_LENGTH, EpochStartDecoder.SCHEMA_VERSION);
  }

  static OutputDecoder output(RecordFlyweight record) {
    int at = record.payloadOffset();
    return new OutputDecoder()
        .wrap(record.buffer(), at, OutputDecoder.BLOCK_LENGTH, OutputDecoder.SCHEMA_VERSION);
  }
}
