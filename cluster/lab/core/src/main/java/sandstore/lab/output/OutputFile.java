// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.written.WrittenFiles;
import sandstore.wire.error.ErrorText;
import sandstore.wire.error.FileErrors;

/**
 * A local file that the lab writes for the user.
 *
 * <ul>
 *   <li>The file is written whole or not at all; see {@link OutputDraft}.
 *   <li>An existing file is replaced only if it is empty or its {@link OutputKind} allows that.
 *       That is tested when this object is created, and again before the file is replaced.
 *   <li>As with {@code cp}: a link is followed, a link to no file is refused, and a replaced file
 *       keeps its permissions, its owner and its hard links. A pipe, a device and {@code
 *       /dev/stdout} are written directly.
 * </ul>
 */
public final class OutputFile {
  private static final Map<Path, FileDescriptor> STANDARD_STREAMS =
      Map.of(
          Path.of("/dev/stdout"), FileDescriptor.out,
          Path.of("/dev/fd/1"), FileDescriptor.out,
          Path.of("/proc/self/fd/1"), FileDescriptor.out,
          Path.of("/dev/stderr"), FileDescriptor.err,
          Path.of("/dev/fd/2"), FileDescriptor.err,
          Path.of("/proc/self/fd/2"), FileDescriptor.err);

  /** Writes the bytes of a file. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private final Path path;
  private final OutputKind replaceable;
  private final Optional<FileType> found;
  private final @Nullable String permissions;
  private final UnaryOperator<String> textFilter;

  private OutputFile(
      Path path,
      OutputKind replaceable,
      Optional<FileType> found,
      @Nullable String permissions,
      UnaryOperator<String> textFilter) {
    this.path = path;
    this.replaceable = replaceable;
    this.found = found;
    this.permissions = permissions;
    this.textFilter = textFilter;
  }

  /**
   * Checks that the file may be written. Call it before the work that makes the content.
   *
   * @throws UsageException if it may not; nothing has changed then
   */
  public static OutputFile of(Path path, OutputKind replaceable) throws IOException {
    return new OutputFile(
        path, replaceable, check(path, replaceable), null, UnaryOperator.identity());
  }

  /** Like {@link #of}, for a command that replaces each file, as {@code cp} does. */
  public static OutputFile replacing(Path path) throws IOException {
    return of(path, OutputKind.ANY);
  }

  /**
   * The same file with fixed permissions, which it has from its first byte. Such a file holds keys
   * or settings, so it is also forced to disk.
   *
   * @param fixed such as {@code rw-------}
   */
  public OutputFile withPermissions(String fixed) {
    return new OutputFile(path, replaceable, found, fixed, textFilter);
  }

  /** The same file, to be handed on: a text that is written to it loses these paths. */
  public OutputFile without(PathRedactor paths) {
    return new OutputFile(path, replaceable, found, permissions, paths::removeFrom);
  }

  /** Whether a regular file is there now, and not a pipe, a standard stream or nothing. */
  public boolean replacesFile() {
    return !STANDARD_STREAMS.containsKey(path) && Files.isRegularFile(path);
  }

  /** Whether the file will be refused after the work, unless it has the new bytes already. */
  public boolean mustBeEqual() throws IOException {
    return replacesFile() && replaceable.mustBeEqual(path);
  }

  public Path path() {
    return path;
  }

  /**
   * Begins to write. Close the draft in any case.
   *
   * @param notes takes a note if a named pipe has no reader yet
   */
  public OutputDraft open(Consumer<String> notes) throws IOException, InterruptedException {
    FileDescriptor standard = STANDARD_STREAMS.get(path);
    if (standard != null) {
      return OutputDraft.direct(path, unclosed(standard));
    }
    return switch (found.orElse(FileType.FILE)) {
      case PIPE -> OutputDraft.direct(path, NamedPipes.writer(path, notes));
      case DEVICE -> OutputDraft.direct(path, Files.newOutputStream(path));
      default -> viaTemporary();
    };
  }

  /** Like {@link #open(Consumer)}, without a note. */
  public OutputDraft open() throws IOException {
    try {
      return open(note -> {});
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted; no program read from " + shown(path));
    }
  }

  /** Writes the whole file, and returns its length. */
  public long write(Content content) throws IOException {
    try (OutputDraft draft = open()) {
      content.writeTo(draft.stream());
      return draft.commit();
    }
  }

  /** Writes a text in UTF-8. */
  public void write(String text) throws IOException {
    write(out -> out.write(bytesOf(text)));
  }

  /**
   * Writes several texts.
   *
   * @throws UsageException if one may not replace its file; then none is written
   */
  public static void writeAll(Map<OutputFile, String> texts) throws IOException {
    for (var each : texts.entrySet()) {
      OutputFile file = each.getKey();
      file.requireReplaceableBy(WrittenFiles.hashOf(file.bytesOf(each.getValue())));
    }
    for (var each : texts.entrySet()) {
      each.getKey().write(each.getValue());
    }
  }

  private byte[] bytesOf(String text) {
    return textFilter.apply(text).getBytes(UTF_8);
  }

  /** Writes each line with a line end. */
  public void write(List<String> lines) throws IOException {
    write(lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
  }

  private OutputDraft viaTemporary() throws IOException {
    // For a download of many files, each system call counts.
    boolean exists = (found.isPresent() || !replaceable.replacesAny()) && Files.exists(path);
    Path file = exists ? path.toRealPath() : path;
    try {
      return OutputDraft.viaTemporary(
          file,
          exists,
          permissions == null ? null : PosixFilePermissions.fromString(permissions),
          this::beforeReplacing);
    } catch (FileSystemException e) {
      if (FileErrors.isNoSpace(e)) {
        throw new FileSystemException(path.toString(), null, e.getReason());
      }
      String reason = e.getReason() == null ? "" : ": " + e.getReason();
      throw new UsageException(
          "cannot create a file in " + shown(folderOf(file)) + reason,
          "name a file in another folder");
    }
  }

  private void beforeReplacing(Path complete, Path carrier) throws IOException {
    if (!replaceable.replacesAny()) {
      var _ = check(path, replaceable); // the file may have changed during the work
    }
    if (replaceable.needsHash()) {
      HashCode content = WrittenFiles.hashOf(complete);
      requireReplaceableBy(content);
      replaceable.record(content, carrier);
    }
  }

  private void requireReplaceableBy(HashCode content) throws IOException {
    if (replacesFile() && !replaceable.mayReplace(path, content)) {
      throw existsAlready(path);
    }
  }

  /** Returns what the path names now; empty if nothing. */
  private static Optional<FileType> check(Path path, OutputKind replaceable) throws IOException {
    if (STANDARD_STREAMS.containsKey(path)) {
      return Optional.of(FileType.DEVICE);
    }
    FileType kind;
    try {
      kind = FileType.of(path);
    } catch (NoSuchFileException e) {
      requireCreatable(path);
      return Optional.empty();
    } catch (FileSystemException e) {
      throw new UsageException(
          Style.sanitize(ErrorText.of(e)), "give the file another name or folder");
    }
    if (kind == FileType.FOLDER) {
      throw new UsageException(shown(path) + " is a folder", "name a file in it");
    }
    if (kind == FileType.SOCKET) {
      throw new UsageException(shown(path) + " is a socket, not a file");
    }
    if (!Files.isWritable(path)) {
      throw new UsageException("not allowed to write " + shown(path), "give the file another name");
    }
    if (kind == FileType.FILE && !replaceable.mayReplace(path)) {
      throw existsAlready(path);
    }
    return Optional.of(kind);
  }

  private static UsageException existsAlready(Path path) {
    return new UsageException(
        shown(path) + " exists already, and was not changed",
        "give another name, or --force replaces it");
  }

  private static void requireCreatable(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      throw new UsageException(
          "%s is a link to %s, which does not exist"
              .formatted(shown(path), shown(Files.readSymbolicLink(path))),
          "remove the link, or give another name");
    }
    Path folder = folderOf(path);
    if (!Files.isWritable(folder) || !Files.isDirectory(folder)) {
      throw Files.isDirectory(folder)
          ? new UsageException(
              "not allowed to write " + shown(path), "name a file in another folder")
          : new UsageException("there is no local folder " + shown(folder), "make it first");
    }
  }

  private static Path folderOf(Path file) {
    return Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
  }

  private static String shown(Path path) {
    return Style.sanitize(path.toString());
  }

  /** Shares the position of the stream with the lab's other output, and leaves it open. */
  private static OutputStream unclosed(FileDescriptor descriptor) {
    return new FileOutputStream(descriptor) {
      @Override
      public void close() {}
    };
  }
}
