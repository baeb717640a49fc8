package sandstore.lab.command.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryFormat;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.HistoryWriter;
import sandstore.lab.history.OperationType;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;

/**
 * Writes a history into a file, or a file for each key into a folder.
 *
 * @param start the initial value of each key
 */
record HistoryFiles(HistoryValue start, HistoryFormat format) {
  private static final Map<HistoryFormat, String> EXTENSIONS =
      Map.of(
          HistoryFormat.EDN, ".edn",
          HistoryFormat.JSON_LINES, ".jsonl",
          HistoryFormat.KV_LINE, ".txt",
          HistoryFormat.JEPSEN_LOG, ".log");

  private static final int MAX_NAME_LENGTH = 60;

  /**
   * Writes one file.
   *
   * @throws UsageException if the format cannot express the history; then nothing is written
   */
  void write(History history, Path to) throws IOException {
    StringBuilder text = new StringBuilder();
    try {
      HistoryWriter.write(format, history, start, text);
    } catch (IllegalArgumentException e) {
      throw new UsageException("the history cannot be saved: " + ErrorText.of(e));
    }
    Files.writeString(to, text);
  }

  /**
   * Writes a file for each key into a folder, and makes the folder if it is missing.
   *
   * @throws UsageException if the history has renames, or if the format cannot express it
   */
  void writeEachKey(History history, Path folder) throws IOException {
    if (history.operations().stream().anyMatch(o -> o.type() == OperationType.RENAME)) {
      throw new UsageException(
          "the history has renames, which belong to two keys, so it needs one file for all keys",
          "name one file: --save history.edn");
    }
    if (!Files.isDirectory(folder)) {
      Files.createDirectory(folder);
    }
    Set<String> names = new HashSet<>();
    for (String key : history.keys()) {
      String name = name(key);
      for (int i = 2; !names.add(name.toLowerCase(Locale.ROOT)); i++) {
        name = name(key) + "-" + i;
      }
      write(history.of(key), folder.resolve(name + EXTENSIONS.get(format)));
    }
  }

  private static String name(String key) {
    String name = key.replaceAll("[^\\p{L}\\p{N}._-]+", "-").replaceAll("^[.-]+|-+$", "");
    return name.isEmpty() ? "key" : name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()));
  }
}
