package io.hotpair.engine.internal.host;

import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.WireKey;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes key files. A key file contains one or two keys, each as a line of 64 hexadecimal
 * digits. The first key is used for signing. Lines that start with # are comments. In a client's
 * own key file, the client's name precedes each key.
 *
 * <p>Only the file's owner may have write access, and only its owner and group may have read
 * access.
 */
public final class KeyFile {
  /**
   * The maximum number of keys in a file: the signing key, plus a second key that is accepted
   * during key rotation.
   */
  private static final int MOST = 2;

  private static final Set<PosixFilePermission> FORBIDDEN =
      Set.copyOf(PosixFilePermissions.fromString("----w-rwx"));
  private static final Set<PosixFilePermission> OWNER_ONLY =
      Set.copyOf(PosixFilePermissions.fromString("rw-------"));

  private static final String NAME = "[A-Za-z0-9.-]{1,32}";

  /** Matches a key, optionally preceded by the name of the client that owns it. */
  private static final Pattern KEY =
      Pattern.compile("(?:(" + NAME + ")\\s+)?([0-9a-fA-F]{" + 2 * WireKey.LENGTH + "})");

  private KeyFile() {}

  /**
   * Reads the keys from the file.
   *
   * @throws IllegalArgumentException if the file is invalid; the message names the file, the
   *     problem and the remedy
   */
  public static List<WireKey> read(Path file) {
    List<WireKey> keys = new ArrayList<>();
    for (String line : secretLines(file)) {
      keys.add(key(file, line));
    }
    if (keys.isEmpty()) {
      throw new IllegalArgumentException(
          file
              + " has 0 keys. Copy the cluster's key file over it; for a new key, delete it and run"
              + " './hotpair key "
              + file
              + "'");
    }
    if (keys.size() > MOST) {
      throw new IllegalArgumentException(
          file + " has " + keys.size() + " keys; it must have one, or two during a key rotation");
    }
    return keys;
  }

  /**
   * Checks the permissions of a secret file, and returns its lines without comments or blank lines.
   */
  static List<String> secretLines(Path file) {
    try {
      // Follows symbolic links, which is how Kubernetes mounts a secret.
      PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
      if (attributes.isDirectory()) {
        throw new IllegalArgumentException(file + " is a directory: name the key file in it");
      }
      if (!Collections.disjoint(attributes.permissions(), FORBIDDEN)) {
        throw new IllegalArgumentException(
            file
                + " holds secrets, but its mode is "
                + PosixFilePermissions.toString(attributes.permissions())
                + ". Its group may only read it, and other users must have no access: chmod 600 "
                + file
                + " (640 for a group; defaultMode: 0440 in a Kubernetes secret)");
      }
      return Files.readString(file)
          .replace("\uFEFF", "")
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the keys in " + file + " cannot be read: " + whyUnreadable(file, e), e);
    }
  }

  private static String whyUnreadable(Path file, IOException error) {
    if (error instanceof NoSuchFileException) {
      return "the file does not exist; './hotpair key " + file + "' creates it";
    }
    if (error instanceof AccessDeniedException) {
      String user = System.getProperty("user.name");
      return "permission denied for user "
          + user
          + ". Check the directories above the file, and run: chown "
          + user
          + " "
          + file;
    }
    return error instanceof CharacterCodingException
        ? "the file is not UTF-8 text. Copy the cluster's key file over it"
        : error.toString();
  }

  /** Returns whether the name is a valid client name in a key file. */
  public static boolean isClientName(String name) {
    return name.matches(NAME);
  }

  /** Parses a line of a key file. Error messages never include the line, because it is secret. */
  static WireKey key(Path file, String line) {
    Matcher matcher = KEY.matcher(line);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          file
              + " has a line that is not a key of "
              + 2 * WireKey.LENGTH
              + " hexadecimal digits. Copy the cluster's key file over it, or create a new file"
              + " with './hotpair key'");
    }
    String owner = matcher.group(1) == null ? "" : matcher.group(1);
    return new WireKey(owner, HexFormat.of().parseHex(matcher.group(2)));
  }

  /** Generates a secure random key, in hexadecimal. */
  public static String newKey() {
    byte[] secret = new byte[WireKey.LENGTH];
    new SecureRandom().nextBytes(secret);
    return HexFormat.of().formatHex(secret);
  }

  /** Validates the file and returns its key lines, starting with the signing key. */
  public static List<String> digits(Path file) {
    read(file);
    return secretLines(file);
  }

  /** Describes the keys without revealing their secrets. */
  public static String describe(List<WireKey> keys) {
    return new KeyRing(keys).toString();
  }

  /**
   * Replaces the key file atomically, or creates it with mode 600. An existing file keeps its
   * owner, group and mode, so that Hotpair's processes can still read a file that root has
   * replaced. If the path is a symbolic link, the link's target is replaced.
   *
   * @throws IOException if the file cannot be written; it is never left half written.
   */
  public static void write(Path file, List<String> digits) throws IOException {
    String text =
        digits.stream()
            .map(key -> "# key " + key(file, key) + "\n" + key + "\n")
            .collect(
                Collectors.joining(
                    "",
                    "# Keep this file secret: its keys give full access to the cluster.\n",
                    ""));
    boolean exists = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    Path target = exists ? file.toRealPath() : file.toAbsolutePath();
    // The directory has mode 700, so no other user can open the draft before it has its final owner
    // and mode.
    Path staging = Files.createTempDirectory(target.getParent(), ".hotpair-key-");
    Path draft = staging.resolve("draft");
    try {
      if (exists) {
        Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES); // for its ACL
      } else {
        Files.createFile(draft);
      }
      Files.setPosixFilePermissions(draft, OWNER_ONLY);
      try (FileChannel channel = FileChannel.open(draft, WRITE, TRUNCATE_EXISTING)) {
        Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
        if (exists) {
          copyOwnerAndMode(target, draft);
        }
        channel.force(true);
      }
      Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
      Files.delete(staging);
    }
    DurableFiles.forceDirectory(target.getParent());
  }

  /** Copies the owner, group and mode. {@link Files#copy} tries this too, but ignores failures. */
  private static void copyOwnerAndMode(Path from, Path to) throws IOException {
    PosixFileAttributes attributes = Files.readAttributes(from, PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    view.setGroup(attributes.group());
    view.setOwner(attributes.owner());
    view.setPermissions(attributes.permissions());
  }
}
