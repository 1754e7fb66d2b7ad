package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The client keys of test senders. The key NAME is in the file NAME.key, beside {@code
 * hotpair.key.file}.
 */
public final class SenderKeys {
  private SenderKeys() {}

  /**
   * Gives a throwaway cluster a new key and an empty list of client keys, in an existing directory.
   */
  public static Settings enable(Settings settings, Path directory) throws IOException {
    Path key = directory.resolve("key");
    Path clients = directory.resolve("client-keys");
    KeyFile.write(key, List.of(KeyFile.newKey()));
    KeyFile.write(clients, List.of());
    return settings.with(Setting.KEY_FILE, key).with(Setting.CLIENT_KEYS, clients);
  }

  /** Creates a sender's key, unless it exists. The settings must come from {@link #enable}. */
  public static void create(Settings settings, Sender sender) throws IOException {
    if (!sender.clientKey().isEmpty() && !Files.exists(fileOf(settings, sender))) {
      String line = sender.clientKey() + " " + KeyFile.newKey();
      KeyFile.write(fileOf(settings, sender), List.of(line));
      Files.writeString(
          Path.of(settings.get(Setting.CLIENT_KEYS)), line + "\n", StandardOpenOption.APPEND);
    }
  }

  /** Returns the settings with which a sender connects. */
  static Settings settingsOf(Settings settings, Sender sender) {
    String own = settings.get(Setting.KEY_FILE);
    if (sender.clientKey().isEmpty() || isKeyOf(sender, Path.of(own))) {
      return settings;
    }
    if (own.isEmpty() || !isKeyOf(sender, fileOf(settings, sender))) {
      throw new IllegalStateException(
          "cannot send as "
              + sender
              + ". Set hotpair.key.file to that key's file, or to a key file beside "
              + sender.clientKey()
              + ".key");
    }
    return settings.with(Setting.KEY_FILE, fileOf(settings, sender));
  }

  private static boolean isKeyOf(Sender sender, Path file) {
    return Files.isRegularFile(file)
        && KeyFile.read(file).get(0).owner().equals(sender.clientKey());
  }

  private static Path fileOf(Settings settings, Sender sender) {
    return Path.of(settings.get(Setting.KEY_FILE)).resolveSibling(sender.clientKey() + ".key");
  }
}
