// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.wire.file.HomeFile;

/**
 * A text file in the home that both the lab and the user change, such as {@code lessons.txt}.
 *
 * <ul>
 *   <li>The lab reads the user's changes.
 *   <li>If the user has only removed lines, the lab wrote all that is left, and keeps the name.
 *   <li>After any other change, the file is the user's. The lab continues aside, and merges the
 *       lines that the user adds or removes later. An added line comes last, so it should win.
 * </ul>
 *
 * @param worthReading whether to read a file that the lab has never written, such as one that was
 *     copied from another home. It never decides what is replaced
 */
public record EditableFile(
    HomeFile file, Predicate<List<String>> worthReading, OwnFiles.Replacement replacement) {
  private static final int MAX_BYTES = 1 << 20;

  /** The current lines; none if there is no file yet. */
  public List<String> read(Path home) throws IOException {
    Optional<List<String>> visible = visibleLines(home);
    if (!Files.exists(file.aside(home))) {
      return visible.orElse(List.of());
    }
    List<String> lines = new ArrayList<>(TextFile.read(file.aside(home), MAX_BYTES).lines());
    Optional<List<String>> base = linesOf(base(home));
    if (visible.isPresent() && base.isPresent()) {
      Set<String> before = new HashSet<>(base.get());
      Set<String> now = new HashSet<>(visible.get());
      lines.removeIf(line -> before.contains(line) && !now.contains(line));
      visible.get().stream().filter(line -> !before.contains(line)).forEach(lines::add);
    }
    return lines;
  }

  /** Saves all lines. They should come from {@link #read}. */
  public void write(Path home, List<String> lines) throws IOException {
    OwnFiles own = new OwnFiles(home);
    if (own.isFree(file.name()) || hasOnlyLostLines(own)) {
      own.overwrite(file.name(), bytesOf(lines), replacement);
      Files.deleteIfExists(file.aside(home));
      replacement.replace(own.withParents(base(home)), bytesOf(lines));
      return;
    }
    Optional<List<String>> visible = visibleLines(home);
    replacement.replace(own.withParents(file.aside(home)), bytesOf(lines));
    if (visible.isPresent() && !visible.equals(linesOf(base(home)))) {
      replacement.replace(base(home), bytesOf(visible.get()));
    }
  }

  /** The lines under the documented name, as the lab last wrote or merged them. */
  private Path base(Path home) {
    return LabHome.privateFile(home, file.name() + ".base");
  }

  /** The lines under the documented name; empty if they are unrelated to the lab. */
  private Optional<List<String>> visibleLines(Path home) throws IOException {
    Optional<List<String>> lines = linesOf(file.usual(home));
    return Files.exists(base(home))
            || lines.filter(worthReading).isPresent()
            || new OwnFiles(home).isOwn(file.name())
        ? lines
        : Optional.empty();
  }

  private boolean hasOnlyLostLines(OwnFiles own) throws IOException {
    Path home = own.folder();
    Optional<List<String>> left = linesOf(file.usual(home));
    return left.isPresent()
        && !Files.isSymbolicLink(file.usual(home))
        && own.written().contains(file.name(), base(home))
        && isSubsequence(left.get(), linesOf(base(home)).orElse(List.of()));
  }

  private static boolean isSubsequence(List<String> part, List<String> whole) {
    int found = 0;
    for (String line : whole) {
      if (found < part.size() && part.get(found).equals(line)) {
        found++;
      }
    }
    return found == part.size();
  }

  private static Optional<List<String>> linesOf(Path path) throws IOException {
    try {
      return Files.isRegularFile(path)
          ? Optional.of(TextFile.read(path, MAX_BYTES).lines())
          : Optional.empty();
    } catch (BadTextException | AccessDeniedException | NoSuchFileException noText) {
      return Optional.empty();
    }
  }

  private static byte[] bytesOf(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining()).getBytes(UTF_8);
  }
}
