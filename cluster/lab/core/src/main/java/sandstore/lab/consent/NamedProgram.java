// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.consent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.part.Interpreter;
import sandstore.wire.standalone.ClusterFile;

/**
 * A program or a shell line that a file wants to start.
 *
 * @param description for the user; it is not sanitized
 * @param origin where it is. The user's own work keeps its origin when she edits it
 * @param content changes whenever the program does
 */
public record NamedProgram(String description, String origin, String content) {
  private static final int MAX_SOURCE_BYTES = 1 << 20;

  /** The program in a file. Its content includes the source files beside it that it names. */
  public static NamedProgram inFile(Path file) throws IOException {
    String origin = originOf(file);
    Path main = Path.of(origin);
    List<Path> others = new ArrayList<>(MoreFiles.listFiles(main.resolveSibling("")));
    others.removeIf(other -> other.equals(main) || !isSourceBeside(other, main));
    SortedMap<String, String> hashes = new TreeMap<>();
    Queue<Path> unread = new ArrayDeque<>(List.of(main));
    while (!unread.isEmpty()) {
      Path source = unread.remove();
      var bytes = MoreFiles.asByteSource(source);
      hashes.put(String.valueOf(source.getFileName()), bytes.hash(Hashing.sha256()).toString());
      String text = new String(bytes.slice(0, MAX_SOURCE_BYTES).read(), ISO_8859_1);
      List<Path> named = others.stream().filter(other -> isNamedIn(text, other)).toList();
      others.removeAll(named);
      unread.addAll(named);
    }
    return new NamedProgram(origin, origin, hashes.toString());
  }

  private static boolean isSourceBeside(Path other, Path main) {
    String extension = MoreFiles.getFileExtension(other);
    return (Interpreter.ofFile(other.toString()).isPresent()
            || (!extension.isEmpty() && extension.equals(MoreFiles.getFileExtension(main))))
        && Files.isRegularFile(other)
        && Files.isReadable(other);
  }

  private static boolean isNamedIn(String text, Path other) {
    return Pattern.compile("\\b" + Pattern.quote(MoreFiles.getNameWithoutExtension(other)) + "\\b")
        .matcher(text)
        .find();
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
