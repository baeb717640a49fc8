package sandstore.lab.command.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.command.shared.LocalPatterns;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.output.FileType;
import sandstore.lab.output.NamedPipes;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * Local bytes that a command stores. They can be read several times: a failed attempt is repeated.
 *
 * <ul>
 *   <li>A regular file is read up to the length that it had when it was opened: {@link
 *       StableFileSource}.
 *   <li>Input without a known length (pipes, standard input, files of {@code /proc}) is copied to a
 *       temporary file first: {@link SpooledInput}.
 *   <li>Folders, devices and sockets are refused.
 * </ul>
 */
public interface LocalSource extends AutoCloseable {
  /** Generated files, as in {@code /proc} and {@code /sys}, report 0 bytes or one page as size. */
  int PAGE_BYTES = 4096;

  /** Generated files up to this size are read into memory. */
  int MAX_BYTES_IN_MEMORY = 1 << 16;

  /** Here each process finds its own file descriptors. */
  List<Path> DESCRIPTOR_FOLDERS =
      List.of(Path.of("/dev/fd"), Path.of("/proc/self"), Path.of("/proc/thread-self"));

  /** In bytes; known before the upload begins. */
  long length();

  /** All bytes from the start. Only one stream may be open at a time. */
  InputStream stream() throws IOException;

  /** What the user should know after the upload; empty if nothing. */
  default String remark() {
    return "";
  }

  @Override
  default void close() throws IOException {}

  static LocalSource of(byte[] bytes) {
    return new LocalSource() {
      @Override
      public long length() {
        return bytes.length;
      }

      @Override
      public InputStream stream() {
        return new ByteArrayInputStream(bytes);
      }
    };
  }

  /**
   * Opens a file, a pipe or standard input.
   *
   * @param typed a path, or {@code -} for standard input
   * @throws UsageException if there is no such file, or if it cannot be stored
   */
  static LocalSource open(CommandContext context, String typed)
      throws IOException, InterruptedException {
    if (LocalFiles.isStandardInput(typed)) {
      return SpooledInput.of(standardInput(context), "standard input", context);
    }
    return open(context, context.local(typed));
  }

  /** Opens a file or a pipe that {@link CommandContext#local} or a folder has given. */
  static LocalSource open(CommandContext context, Path file)
      throws IOException, InterruptedException {
    FileType kind = kind(file);
    requireOwnDescriptor(context, file, kind);
    return switch (kind) {
      case FILE -> ofFile(file, context);
      case PIPE -> {
        try (InputStream pipe = NamedPipes.reader(file, context::note)) {
          yield SpooledInput.of(pipe, file.toString(), context);
        }
      }
      case FOLDER ->
          throw new UsageException(
              file + " is a folder, not a file",
              "put -r "
                  + RemoteFiles.typed(LocalPatterns.name(context, file))
                  + " stores a folder");
      case DEVICE -> {
        if (file.equals(Path.of("/dev/null"))) {
          yield of(new byte[0]);
        }
        throw new UsageException(
            file + " is a device, which may have no end",
            "copy a part into a file, with head -c 1000000 " + file + " > part, and store that");
      }
      case SOCKET -> throw new UsageException(file + " is a socket, not a file");
    };
  }

  /**
   * The name that a local file gets in a folder of the store.
   *
   * @throws UsageException if its bytes are not text
   */
  static String nameOf(Path file) {
    Path name = file.getFileName();
    if (name != null && !LocalPaths.isText(name)) {
      throw new UsageException(
          "the local name %s is not valid text in %s, so the store cannot hold it"
              .formatted(Style.sanitize(name.toString()), System.getProperty("native.encoding")),
          "rename the file");
    }
    return name == null ? "" : name.toString();
  }

  private static InputStream standardInput(CommandContext context) {
    String why = "a command cannot read standard input here";
    String hint = "name a file; or, from a shell: .. | lab -c 'up; put - /x'";
    return context.input().orElseThrow(() -> new UsageException(why, hint));
  }

  /**
   * What the path names, after all links are followed.
   *
   * @throws UsageException if there is no such file
   */
  static FileType kind(Path file) throws IOException {
    try {
      return FileType.of(file);
    } catch (NoSuchFileException e) {
      if (Files.isSymbolicLink(file)) {
        throw new UsageException(
            file + " is a link to " + Files.readSymbolicLink(file) + ", which does not exist");
      }
      throw new UsageException(
          "there is no file " + file,
          String.valueOf(file.getFileName()).contains("*")
              ? "a wildcard in quotes is a plain character"
              : "this must be a file on your computer; sample 20MiB makes one, and --text stores a text");
    }
  }

  /**
   * Refuses file descriptors that the shell did not pass to the lab. The shell passes the pipes
   * that it makes for {@code <(..)}; under other numbers, the lab has files of its own.
   */
  private static void requireOwnDescriptor(CommandContext context, Path file, FileType kind) {
    boolean descriptor = DESCRIPTOR_FOLDERS.stream().anyMatch(file::startsWith);
    if (descriptor && (context.input().isEmpty() || kind != FileType.PIPE)) {
      throw new UsageException(
          file + " cannot be read: it names a file descriptor, and the lab is a separate process",
          "copy it into a file first");
    }
  }

  private static LocalSource ofFile(Path file, CommandContext context)
      throws IOException, InterruptedException {
    long size = Files.size(file);
    if (size > PAGE_BYTES) {
      return new StableFileSource(file);
    }
    try (InputStream all = Files.newInputStream(file)) {
      byte[] start = all.readNBytes(MAX_BYTES_IN_MEMORY);
      if (start.length < MAX_BYTES_IN_MEMORY) {
        return of(start);
      }
      if (size > 0) { // a regular file, which has grown since
        return of(Arrays.copyOf(start, (int) size));
      }
      InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), all);
      return SpooledInput.of(whole, file.toString(), context);
    }
  }
}
