package io.hotpair.fix;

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
 * Logon, so changing a password needs no restart. While the file has both the old and the new line,
 * both passwords are accepted.
 */
final class Passwords {
  private static final String KDF = "PBKDF2WithHmacSHA256";
  private static final int ITERATIONS = 100_000;
  private static final int SALT_BYTES = 16;
  private static final int HASH_BITS = 256;
  private static final int FIELDS = 5;

  private final Path file;

  /** Reads the file once, so that an unreadable or malformed file is reported at startup. */
  Passwords(Path file) throws IOException {
    this.file = file;
    entries();
  }

  private record Entry(String compId, String user, int iterations, byte[] salt, byte[] hash) {
    static Entry of(String line) {
      String[] fields = line.strip().split("\\s+");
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
  static String line(String compId, String user, char[] password) {
    byte[] salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    Base64.Encoder base64 = Base64.getEncoder();
    return String.join(
        " ",
        compId,
        user,
        Integer.toString(ITERATIONS),
        base64.encodeToString(salt),
        base64.encodeToString(derived(password, salt, ITERATIONS)));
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
      lines = Files.readAllLines(file);
    } catch (IOException e) {
      throw new IOException("fix.passwords " + file + " cannot be read: " + e.getMessage(), e);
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
                  + " of fix.passwords "
                  + file
                  + ": "
                  + e.getMessage()
                  + ". Create the line with io.hotpair.fix.FixPassword",
              e);
        }
      }
    }
    return entries;
  }

  /**
   * Returns whether the credentials match an entry. This deliberately takes about 50 ms of CPU
   * time.
   */
  boolean verify(String compId, String user, char[] password) throws IOException {
    for (Entry entry : entries()) {
      if (entry.compId.equals(compId) && entry.user.equals(user) && entry.fits(password)) {
        return true;
      }
    }
    return false;
  }
}
