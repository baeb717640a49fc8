package sandstore.lab.command.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryFormat;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.HistoryWriter;
import sandstore.lab.history.OperationType;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;

/**
 * Writes a history into a file, or a file for each key into a folder.
 *
 * @param start the initial value of each key
 * @param kind says which files it may replace
 */
public record HistoryFiles(HistoryValue start, HistoryFormat format, OutputKind kind) {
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
  void write(History history, Path to, boolean force, PathRedactor paths) throws IOException {
    String text = text(history);
    OutputFile.of(to, kind.orAnyIf(force)).without(paths).write(text);
  }

  private String text(History history) throws IOException {
    StringBuilder text = new StringBuilder();
    try {
      HistoryWriter.write(format, history, start, text);
    } catch (IllegalArgumentException e) {
      throw new UsageException("the history cannot be saved: " + ErrorText.of(e));
    }
    return text.toString();
  }

  /**
   * Writes a file for each key into a folder, and makes the folder if it is missing.
   *
   * @throws UsageException if the history has renames, if the format cannot express it, or if a
   *     file may not be replaced; then nothing is written
   */
  void writeEachKey(History history, OutputFolder folder) throws IOException {
    if (history.operations().stream().anyMatch(o -> o.type() == OperationType.RENAME)) {
      throw new UsageException(
          "the history has renames, which belong to two keys, so it needs one file for all keys",
          "name one file: --save history.edn");
    }
    Set<String> names = new HashSet<>();
    Map<String, String> texts = new LinkedHashMap<>();
    for (String key : history.keys()) {
      String plain = name(folder.paths().removeFrom(key));
      String name = plain;
      for (int i = 2; !names.add(name.toLowerCase(Locale.ROOT)); i++) {
        name = plain + "-" + i;
      }
      String text = text(history.of(key));
      folder.check(name + EXTENSIONS.get(format), kind);
      texts.put(name + EXTENSIONS.get(format), text);
    }
    if (!Files.isDirectory(folder.path())) {
      Files.createDirectory(folder.path());
    }
    Map<OutputFile, String> files = new LinkedHashMap<>();
    for (var each : texts.entrySet()) {
      files.put(folder.file(each.getKey(), kind), each.getValue());
    }
    OutputFile.writeAll(files);
  }

  private static String name(String key) {
    String name = key.replaceAll("[^\\p{L}\\p{N}._-]+", "-").replaceAll("^[.-]+|-+$", "");
    return name.isEmpty() ? "key" : name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()));
  }
}
