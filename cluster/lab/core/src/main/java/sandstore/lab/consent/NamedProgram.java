// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.consent;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.lab.source.ProgramSources;
import sandstore.wire.standalone.ClusterFile;

/**
 * A program or a shell line that a file wants to start.
 *
 * @param description for the user; it is not sanitized
 * @param origin where it is. The user's own work keeps its origin when she edits it
 * @param content changes whenever the program does
 */
public record NamedProgram(String description, String origin, String content) {
  /** The program with this main file. Its content includes all its {@link ProgramSources}. */
  public static NamedProgram inFile(Path file) throws IOException {
    String origin = originOf(file);
    Path main = Path.of(origin);
    SortedMap<String, String> hashes = new TreeMap<>();
    for (String name : ProgramSources.of(main).files()) {
      var bytes = MoreFiles.asByteSource(main.resolveSibling(name));
      hashes.put(name, bytes.hash(Hashing.sha256()).toString());
    }
    return new NamedProgram(origin, origin, hashes.toString());
  }

  /** Each shell line of a cluster file. */
  public static List<NamedProgram> inCluster(ClusterFile file) throws IOException {
    String origin = originOf(file);
    return file.nodes().stream()
        .flatMap(node ->
            Stream.of(
                shellLine(origin, node.id() + ".command", node.command()),
                shellLine(origin, node.id() + ".forward", node.forward())))
        .filter(line -> !line.content().isEmpty())
        .toList();
  }

  private static NamedProgram shellLine(String origin, String key, String line) {
    return new NamedProgram(key + " = " + line, origin, line);
  }

  /** A program runs in the folder of its name, so a link to it is another program. */
  static String originOf(Path file) throws IOException {
    Path absolute = file.toAbsolutePath();
    return absolute.resolveSibling("").toRealPath().resolve(absolute.getFileName()).toString();
  }

  /** The file of another cluster at the same place has another origin. */
  static String originOf(ClusterFile file) throws IOException {
    return originOf(file.file()) + "\0" + file.cluster();
  }
}
