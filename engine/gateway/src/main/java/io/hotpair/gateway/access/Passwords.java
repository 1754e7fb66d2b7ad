package io.hotpair.gateway.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Checks credentials against a file with one salted hash per line. The file is reread for each
 * login, so changing a password needs no restart. While the file has both the old and the new line,
 * both passwords are accepted.
 */
public final class Passwords {
  private static final String KDF = "PBKDF2WithHmacSHA256";
  private static final int SALT_BYTES = 16;
  private static final int HASH_BITS = 256;
  private static final int FIELDS = 5;

  private final Path file;
  private final String setting;
  private final String command;

  /**
   * Reads the file once, so that an unreadable or malformed file is reported at startup.
   *
   * @param setting the setting that names the file, for error messages
   * @param command the command that creates a line, for error messages
   */
  public Passwords(Path file, String setting, String command) throws IOException {
    this.file = file;
    this.setting = setting;
    this.command = command;
    entries();
  }

  @SuppressWarnings("ArrayRecordComponent") // entries are never compared
  private record Entry(String realm, String user, int iterations, byte[] salt, byte[] hash) {
    static Entry of(String line) {
      String[] fields = line.strip().split("\\s+", -1);
      if (fields.length != FIELDS) {
        throw new IllegalArgumentException("it has " + fields.length + " fields instead of 5");
      }
      Base64.Decoder base64 = Base64.getDecoder();
      Entry entry;
      try {
        int iterations = Integer.parseInt(fields[2]);
        entry =
            new Entry(
                fields[0],
                fields[1],
                iterations,
                base64.decode(fields[3]),
                base64.decode(fields[4]));
      } catch (IllegalArgumentException e) {
        // Omit the cause, which quotes the field: the line may hold a password in plain text.
        throw new IllegalArgumentException("its iteration count, salt or hash is malformed");
      }
      if (entry.iterations < 1 || entry.salt.length == 0) {
        throw new IllegalArgumentException("it has no iterations or no salt");
      }
      return entry;
    }

    boolean fits(char[] password) {
      return MessageDigest.isEqual(hash, derived(password, salt, iterations));
    }
  }

  /** Returns a line for the password file, with a new random salt. */
  public static String line(String realm, String user, char[] password, int iterations) {
    byte[] salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    Base64.Encoder base64 = Base64.getEncoder();
    return String.join(
        " ",
        realm,
        user,
        Integer.toString(iterations),
        base64.encodeToString(salt),
        base64.encodeToString(derived(password, salt, iterations)));
  }

  private static byte[] derived(char[] password, byte[] salt, int iterations) {
    try {
      PBEKeySpec spec = new PBEKeySpec(password, salt, iterations, HASH_BITS);
      return SecretKeyFactory.getInstance(KDF).generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e); // Every JDK provides this algorithm.
    }
  }

  private List<Entry> entries() throws IOException {
    List<String> lines;
    try {
      // An editor may have added a byte order mark.
      lines = Files.readString(file).replace("\uFEFF", "").lines().toList();
    } catch (IOException e) {
      throw new IOException(
          setting + " " + file + " cannot be read (" + e + "). Create it with " + command, e);
    }
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
        try {
          entries.add(Entry.of(lines.get(i)));
        } catch (IllegalArgumentException e) {
          throw new IOException(
              "line "
                  + (i + 1)
                  + " of "
                  + setting
                  + " "
                  + file
                  + ": "
                  + e.getMessage()
                  + ". Create the line with "
                  + command,
              e);
        }
      }
    }
    return entries;
  }

  /** Returns whether the credentials match an entry. This is deliberately slow. */
  public boolean verify(String realm, String user, char[] password) throws IOException {
    for (Entry entry : entries()) {
      if (entry.realm.equals(realm) && entry.user.equals(user) && entry.fits(password)) {
        return true;
      }
    }
    return false;
  }
}
