package io.hotpair.engine.internal.counters;

import io.aeron.CncFileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;

/** Read-only access to the counters of another running Hotpair process. */
public final class CountersFile implements AutoCloseable {
  private static final Pattern LABEL =
      Pattern.compile("hotpair (node \\d+|watchdog)(?: of ([^:]+))?: (.+)");
  private static final Pattern NOTE = Pattern.compile("\\s*\\(.*\\)$");

  private final MappedByteBuffer mapped;
  private final CountersReader reader;

  private CountersFile(MappedByteBuffer mapped, CountersReader reader) {
    this.mapped = mapped;
    this.reader = reader;
  }

  /**
   * Opens the counters file in a media driver's directory.
   *
   * @throws IOException if the file cannot be read or is not initialized yet
   */
  public static CountersFile open(Path driverDirectory) throws IOException {
    Path file = driverDirectory.resolve(CncFileDescriptor.CNC_FILE);
    MappedByteBuffer mapped;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
    }
    try {
      return new CountersFile(mapped, readerOf(mapped));
    } catch (RuntimeException e) {
      BufferUtil.free(mapped);
      throw new IOException("counters file " + file + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static CountersReader readerOf(ByteBuffer mapped) {
    DirectBuffer meta = CncFileDescriptor.createMetaDataBuffer(mapped);
    int version = meta.getInt(CncFileDescriptor.cncVersionOffset(0));
    if (version == 0) {
      throw new IllegalStateException("its media driver is still starting");
    }
    CncFileDescriptor.checkVersion(version);
    return new CountersReader(
        CncFileDescriptor.createCountersMetaDataBuffer(mapped, meta),
        CncFileDescriptor.createCountersValuesBuffer(mapped, meta));
  }

  /**
   * Returns the current values of Hotpair's counters by name, such as "node 0 held". A name is the
   * label without "hotpair", the colon and any note in parentheses.
   *
   * @param group selects a component if several share the file; empty otherwise
   */
  public Map<String, Long> read(String group) {
    Map<String, Long> values = new TreeMap<>();
    idsOf(group).forEach((name, id) -> values.put(name, reader.getCounterValue(id)));
    return values;
  }

  /**
   * Returns a supplier for polling one counter, valid until this file is closed. The supplier
   * returns -1 if the counter does not exist or has been freed.
   */
  public LongSupplier follow(String group, String name) {
    Integer id = idsOf(group).get(name);
    if (id == null) {
      return () -> -1;
    }
    long registration = reader.getCounterRegistrationId(id);
    return () -> {
      long value = reader.getCounterValue(id);
      boolean isSame =
          reader.getCounterState(id) == CountersReader.RECORD_ALLOCATED
              && reader.getCounterRegistrationId(id) == registration;
      return isSame ? value : -1;
    };
  }

  private Map<String, Integer> idsOf(String group) {
    Map<String, Integer> ids = new TreeMap<>();
    reader.forEach((counterId, label) -> {
      Matcher matcher = LABEL.matcher(label);
      if (matcher.matches() && group.equals(Objects.toString(matcher.group(2), ""))) {
        String name = NOTE.matcher(matcher.group(3)).replaceFirst("");
        ids.put(matcher.group(1) + " " + name, counterId);
      }
    });
    return ids;
  }

  @Override
  public void close() {
    BufferUtil.free(mapped);
  }
}
