package io.hotpair.engine.internal.status;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the build of the service that a node runs.
 *
 * @param version the highest service version that the build supports, which may not be active yet
 * @param source the jar or directory that contains the class, or null if it is unknown
 * @param sha256 the jar's checksum, which distinguishes builds of one version. Null if the source
 *     is not a readable file.
 */
public record ServiceBuild(
    String className, int version, @Nullable String source, @Nullable String sha256) {
  private static final String PREFIX = "service.";

  /** Reads the class's jar. Call this at launch, because an upgrade replaces the file. */
  public static ServiceBuild of(Class<?> type, int version) {
    CodeSource code = type.getProtectionDomain().getCodeSource();
    if (code == null || code.getLocation() == null) {
      return new ServiceBuild(type.getName(), version, null, null);
    }
    try {
      File file = new File(code.getLocation().toURI());
      return new ServiceBuild(type.getName(), version, file.getPath(), checksum(file));
    } catch (URISyntaxException | IllegalArgumentException e) { // for example, a nested jar
      return new ServiceBuild(type.getName(), version, code.getLocation().toString(), null);
    }
  }

  /**
   * Returns the checksum of the class's jar, or else of its class file. Builds that differ only
   * elsewhere count as one.
   */
  public static String fingerprint(Class<?> type) {
    String sha256 = of(type, 0).sha256();
    if (sha256 == null) {
      InputStream bytes =
          type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class");
      sha256 = bytes == null ? null : checksum(bytes);
    }
    return sha256 == null ? "unknown" : sha256;
  }

  private static @Nullable String checksum(File jar) {
    try {
      return checksum(new FileInputStream(jar));
    } catch (IOException e) {
      return null;
    }
  }

  private static @Nullable String checksum(InputStream bytes) {
    try (bytes) {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      new DigestInputStream(bytes, digest).transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(digest.digest());
    } catch (IOException | NoSuchAlgorithmException e) {
      return null;
    }
  }

  /** Returns null for the process file of a watchdog. */
  static @Nullable ServiceBuild readFrom(Properties file) {
    String className = file.getProperty(PREFIX + "class");
    return className == null
        ? null
        : new ServiceBuild(
            className,
            Integer.parseInt(file.getProperty(PREFIX + "version")),
            file.getProperty(PREFIX + "source"),
            file.getProperty(PREFIX + "sha256"));
  }

  void writeTo(Properties file) {
    for (Map.Entry<String, Object> field : toJson().entrySet()) {
      if (field.getValue() != null) {
        file.setProperty(PREFIX + field.getKey(), field.getValue().toString());
      }
    }
  }

  Map<String, Object> toJson() {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("class", className);
    object.put("version", version);
    object.put("source", source);
    object.put("sha256", sha256);
    return object;
  }

  @Override
  public String toString() {
    return className
        + ", supports version "
        + version
        + (source == null ? "" : ", from " + source)
        + (sha256 == null ? "" : String.format(" (SHA-256 %.12s)", sha256));
  }
}
