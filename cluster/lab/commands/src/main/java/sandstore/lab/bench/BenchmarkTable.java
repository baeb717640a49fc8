// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.proto.LinkRule;

/**
 * The CSV file of {@code bench}. Each cell goes to the column of its name, so an older file keeps
 * its columns.
 */
public final class BenchmarkTable {

  /** A table to which rows can be added. Released builds added no header to an empty file. */
  private static final Pattern TABLE =
      Pattern.compile(
          "\uFEFF?work,operation,threads,size_bytes,seconds,"
              + "|(puts|gets|creates|stats|mixed),\\w+,\\d+,\\d+,[\\d.]+,\\d+,\\d+,");

  private static final int HEAD_BYTES = 256;

  private static final List<String> MEASURED =
      Splitter.on(',')
          .splitToList(
              "work,operation,threads,size_bytes,seconds,operations,failed,operations_per_s,bytes_per_s,"
                  + "p50_ms,p90_ms,p99_ms,p999_ms,max_ms,cpu_s,cpu_s_per_gb,cpu_s_per_1000,promise");

  /** A comma outside of quotes. */
  private static final Splitter CELLS = Splitter.onPattern(",(?=[^\"]*+(?:\"[^\"]*+\"[^\"]*+)*+$)");

  private BenchmarkTable() {}

  /**
   * The conditions of a run. {@code copies} and {@code hedge_after_ms} are those of its own files
   * and reads.
   */
  public static Map<String, String> settings(Cluster cluster, BenchmarkLoad load) {
    Map<String, String> settings =
        new LinkedHashMap<>(SettingColumns.of(cluster.spec(), load.timing()));
    List<LinkRule> links = cluster.view().faults();
    settings.put(
        "copies", load.policy().hasData() ? Integer.toString(load.policy().getParity() + 1) : "");
    settings.put(
        "max_delay_ms",
        Integer.toString(links.stream().mapToInt(LinkRule::getDelayMillis).max().orElse(0)));
    settings.put(
        "max_loss", Double.toString(links.stream().mapToDouble(LinkRule::getLoss).max().orElse(0)));
    return settings;
  }

  /**
   * Checks the file. A table only gains rows, so all of its bytes stay, also the user's.
   *
   * @throws sandstore.lab.syntax.UsageException if another file has the name
   */
  public static OutputFile file(Path path, boolean force) throws IOException {
    return OutputFile.of(path, OutputKind.NONE.orAnyIf(force || isTable(path)));
  }

  private static boolean isTable(Path file) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && TABLE
            .matcher(MoreFiles.asByteSource(file).slice(0, HEAD_BYTES).asCharSource(UTF_8).read())
            .lookingAt();
  }

  /** Writes the table again with the new rows, so that a failure leaves no part of a row. */
  public static void append(OutputFile file, BenchmarkResult result, Map<String, String> settings)
      throws IOException {
    boolean continues = file.replacesFile() && isTable(file.path());
    byte[] before = continues ? Files.readAllBytes(file.path()) : new byte[0];
    String rows = addition(new String(before, UTF_8), result.csv(), settings);
    file.write(out -> out.write(Bytes.concat(before, rows.getBytes(UTF_8))));
  }

  /** The text that adds these rows to a table, which may be empty. */
  static String addition(String table, List<String> rows, Map<String, String> settings) {
    List<String> all = Stream.concat(MEASURED.stream(), settings.keySet().stream()).toList();
    String first = table.replace("\uFEFF", "").lines().findFirst().orElse(String.join(",", all));
    List<String> columns = first.startsWith("work,") ? CELLS.splitToList(first) : MEASURED;
    String end = table.contains("\r\n") ? "\r\n" : "\n";
    StringBuilder text =
        new StringBuilder(table.isEmpty() ? first + end : table.endsWith("\n") ? "" : end);
    for (String row : rows) {
      List<String> cells =
          Stream.concat(CELLS.splitToStream(row), settings.values().stream()).toList();
      text.append(
          columns.stream()
              .map(all::indexOf)
              .map(at -> at < 0 ? "" : cells.get(at))
              .collect(Collectors.joining(",", "", end)));
    }
    return text.toString();
  }
}
