package io.hotpair.engine.operator.inspect;

import static java.util.stream.Collectors.joining;

import io.hotpair.engine.internal.text.VisibleText;
import io.hotpair.engine.report.Json;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/** One line of an audit trail: a message, or a statement about the trail itself. */
final class AuditRow {
  static final String CSV_HEADER =
      Stream.of(Column.values()).map(it -> it.key).collect(joining(","));

  private final Map<Column, Object> values = new EnumMap<>(Column.class);

  enum Format {
    TEXT,
    CSV,
    JSONL
  }

  enum Column {
    SEQUENCE("sequence"),
    TIME("time"),
    KIND("kind"),
    SESSION("session"),
    SESSION_NAME("sessionName"),
    CLIENT_KEY("clientKey"),
    OWNER("owner"),
    STREAM("stream"),
    NUMBER("number"),
    MESSAGE("message"),
    HEX("hex"),
    NOTE("note");

    private final String key;

    Column(String key) {
      this.key = key;
    }
  }

  AuditRow(String kind) {
    values.put(Column.KIND, kind);
  }

  AuditRow at(long sequence, long timestampNs) {
    return with(Column.SEQUENCE, sequence).with(Column.TIME, Timestamps.text(timestampNs));
  }

  AuditRow with(Column column, Object value) {
    values.put(column, value);
    return this;
  }

  String render(Format format) {
    return switch (format) {
      case TEXT -> values.keySet().stream().map(this::text).collect(joining()).strip();
      case CSV -> Stream.of(Column.values()).map(this::csv).collect(joining(","));
      case JSONL -> json();
    };
  }

  private String text(Column column) {
    String value = values.get(column).toString();
    return switch (column) {
      case SEQUENCE, TIME, KIND, MESSAGE -> " " + value;
      case SESSION, OWNER, STREAM -> " " + column.key + " " + value;
      case CLIENT_KEY -> new Sender("", value).suffix();
      case NUMBER -> " #" + value;
      case NOTE -> ": " + VisibleText.of(value);
      case SESSION_NAME, HEX -> "";
    };
  }

  private String csv(Column column) {
    if (!values.containsKey(column)) {
      return "";
    }
    String value = values.get(column).toString();
    return switch (column) {
      case SEQUENCE, TIME, KIND, OWNER, NUMBER -> value;
      case SESSION, SESSION_NAME, CLIENT_KEY, STREAM -> Csv.name(value);
      case MESSAGE, NOTE -> Csv.field(value);
      case HEX -> "0x" + value; // a spreadsheet would read 0100 or 1e10 as a number
    };
  }

  private String json() {
    Json json = new Json();
    values.forEach((column, value) -> {
      if (column == Column.MESSAGE) {
        json.member(column.key).append(value);
      } else {
        json.put(column.key, value);
      }
    });
    return json.toString();
  }
}
