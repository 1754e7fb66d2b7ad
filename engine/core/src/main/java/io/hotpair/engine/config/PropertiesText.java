package io.hotpair.engine.config;

import io.hotpair.engine.internal.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads what people save as a {@code .properties} file. */
final class PropertiesText {
  private PropertiesText() {}

  /**
   * The file's texts by key, without blanks around the key; errors call the file {@code what}.
   *
   * @throws SettingsException if it cannot be read.
   */
  static Map<String, String> read(String what, Path file) {
    Properties properties = new Properties();
    try (InputStream text = SavedText.utf8(Files.newInputStream(file));
        Reader reader = new InputStreamReader(text, StandardCharsets.UTF_8.newDecoder())) {
      properties.load(reader);
    } catch (CharacterCodingException e) {
      throw new SettingsException(what + " " + file + " is not in UTF-8: save it as UTF-8");
    } catch (NoSuchFileException e) {
      throw new SettingsException(what + " " + file + ": there is no such file");
    } catch (IOException | IllegalArgumentException e) {
      throw new SettingsException(what + " " + file + " cannot be read: " + e.getMessage());
    }
    Map<String, String> lines = new TreeMap<>();
    for (String name : properties.stringPropertyNames()) {
      lines.put(WrittenValue.strip(name), properties.getProperty(name));
    }
    return lines;
  }
}
