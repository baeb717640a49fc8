// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.written.WrittenFiles;

/**
 * The purpose of an output, which decides what it may replace without {@code --force}: a file with
 * exactly the bytes that the lab wrote for the same purpose.
 */
public final class OutputKind {
  /** For a file that the user goes on to edit, or that cannot be made again. */
  public static final OutputKind NONE =
      new OutputKind(WrittenFiles.WITHOUT_HOME, List.of(), Also.NOTHING, List.of());

  /** Replaces each file, as {@code cp} does, and records nothing. */
  public static final OutputKind ANY = NONE.orAnyIf(true);

  /** What is replaced besides recorded files. */
  private enum Also {
    NOTHING,
    EQUAL_FILE,
    ANY_FILE
  }

  private final WrittenFiles written;

  /** New output is recorded under the first one. */
  private final List<String> purposes;

  private final Also also;
  private final List<Path> inputs;

  private OutputKind(WrittenFiles written, List<String> purposes, Also also, List<Path> inputs) {
    this.written = written;
    this.purposes = purposes;
    this.also = also;
    this.inputs = inputs;
  }

  /**
   * Output that the commands of a home record.
   *
   * @param purpose such as {@code experiment hedging --csv}. If a release changes it, users need
   *     {@code --force} once
   */
  public static OutputKind of(String purpose, Path home) {
    return of(purpose, WrittenFiles.outputsOf(home));
  }

  public static OutputKind of(String purpose, WrittenFiles written) {
    return new OutputKind(written, List.of(purpose), Also.NOTHING, List.of());
  }

  /** The same kind, which also replaces what was recorded under an older purpose. */
  public OutputKind formerly(String purpose) {
    return new OutputKind(
        written, Stream.concat(purposes.stream(), Stream.of(purpose)).toList(), also, inputs);
  }

  /**
   * The same kind, which also accepts a file that has the new bytes already. An unknown file is
   * then refused only after the work, so use it where the same input gives the same bytes.
   */
  public OutputKind orEqual() {
    return also == Also.ANY_FILE
        ? this
        : new OutputKind(written, purposes, Also.EQUAL_FILE, inputs);
  }

  /** The same kind without the files that the command reads, under any of their names. */
  public OutputKind except(List<Path> read) {
    return new OutputKind(written, purposes, also, List.copyOf(read));
  }

  /** Each file if the user gave {@code --force}, otherwise this kind. */
  public OutputKind orAnyIf(boolean force) {
    return force ? new OutputKind(written, purposes, Also.ANY_FILE, inputs) : this;
  }

  /** Whether the file is unchanged output of this kind. */
  public boolean wrote(Path file) throws IOException {
    for (String purpose : purposes) {
      if (written.contains(purpose, file)) {
        return true;
      }
    }
    return false;
  }

  boolean replacesAny() {
    return also == Also.ANY_FILE;
  }

  /** Whether it may replace this regular file, as far as that is known before the work. */
  boolean mayReplace(Path file) throws IOException {
    return replacesAny()
        || Files.size(file) == 0
        || (!isInput(file) && (also == Also.EQUAL_FILE || wrote(file)));
  }

  /** Whether these new bytes may replace this regular file. */
  boolean mayReplace(Path file, HashCode content) throws IOException {
    return mayReplace(file)
        && (!mustBeEqual(file)
            || (Files.isReadable(file) && WrittenFiles.hashOf(file).equals(content)));
  }

  boolean mustBeEqual(Path file) throws IOException {
    return also == Also.EQUAL_FILE && Files.size(file) > 0 && !wrote(file);
  }

  /** Records new output before it is in its place. */
  void record(HashCode content, Path carrier) {
    if (!purposes.isEmpty()) {
      written.add(purposes.getFirst(), content, carrier);
    }
  }

  /** False spares a large download or sample a second pass over its bytes. */
  boolean needsHash() {
    return !purposes.isEmpty() || also == Also.EQUAL_FILE;
  }

  private boolean isInput(Path file) throws IOException {
    for (Path input : inputs) {
      if (Files.exists(input) && Files.isSameFile(input, file)) {
        return true;
      }
    }
    return false;
  }
}
