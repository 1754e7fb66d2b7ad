package io.hotpair.gateway.access;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Rereads a gateway's files, except for those that can be read only once. Rereading a named pipe
 * would block, and no later change would apply. Not thread-safe.
 */
public final class GatewayFiles {
  /** The last content that was read for each setting. */
  private final Map<String, FileContent> last = new HashMap<>();

  public FileContent read(String setting, Path path) {
    return read(setting, path, Files.exists(path) && !Files.isRegularFile(path));
  }

  /** Reads a secret, which the operator may also delete after the start. */
  public FileContent readSecret(String setting, Path path) {
    return read(setting, path, !Files.isRegularFile(path));
  }

  private FileContent read(String setting, Path path, boolean isSpent) {
    FileContent earlier = last.get(setting);
    if (isSpent && earlier != null && earlier.path().equals(path)) {
      return earlier;
    }
    FileContent content = FileContent.of(path);
    if (content.failure() == null) {
      last.put(setting, content);
    }
    return content;
  }
}
