package sandstore.lab.command.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.error.ErrorText;
import sandstore.wire.file.DurableFiles;

/**
 * A local file that a command writes. It appears whole or not at all: the bytes go into a temporary
 * file in the same folder, which is renamed at the end. A pipe or a device is written directly.
 */
public final class LocalTarget implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path file;
  private final @Nullable Path temporary;
  private final OutputStream out;

  private LocalTarget(Path file, @Nullable Path temporary, OutputStream out) {
    this.file = file;
    this.temporary = temporary;
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
  }

  /**
   * @throws UsageException if no file can be written there; nothing has changed then
   */
  public static LocalTarget open(Path path, CommandContext context)
      throws IOException, InterruptedException {
    try {
      return switch (LocalFileKind.of(path)) {
        case FILE -> replacing(path.toRealPath());
        case PIPE -> new LocalTarget(path, null, NamedPipe.writer(path, context));
        case DEVICE -> new LocalTarget(path, null, Files.newOutputStream(path));
        case FOLDER ->
            throw new UsageException(path + " is a folder", "give the file another name");
        case SOCKET -> throw new UsageException(path + " is a socket, not a file");
      };
    } catch (NoSuchFileException e) {
      return viaTemporary(path);
    } catch (FileSystemException e) {
      throw new UsageException(ErrorText.of(e), "give the file another name or folder");
    }
  }

  /** Replaces a file, and keeps its permissions. */
  private static LocalTarget replacing(Path file) throws IOException {
    if (!Files.isWritable(file)) {
      throw new UsageException("not allowed to write " + file, "give the file another name");
    }
    LocalTarget target = viaTemporary(file);
    Path temporary = target.temporary;
    if (temporary != null && Files.getFileStore(temporary).supportsFileAttributeView("posix")) {
      Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(file));
    }
    return target;
  }

  private static LocalTarget viaTemporary(Path file) throws IOException {
    Path folder = file.getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      throw new UsageException("there is no local folder " + folder);
    }
    // A short name of its own: with a suffix, the file's name could become too long.
    String name = Long.toHexString(ThreadLocalRandom.current().nextLong());
    Path temporary = folder.resolve("." + name + ".part");
    try {
      return new LocalTarget(
          file, temporary, Files.newOutputStream(temporary, StandardOpenOption.CREATE_NEW));
    } catch (FileSystemException e) {
      throw new UsageException(
          "cannot create a file in " + folder + (e.getReason() == null ? "" : ": " + e.getReason()),
          "name a file in another folder");
    }
  }

  public OutputStream stream() {
    return out;
  }

  /**
   * Puts the complete file in its place.
   *
   * @throws DefiniteFailure if that fails; a file that was there before is unchanged then
   */
  public void finish() {
    try {
      out.close();
      if (temporary != null) {
        DurableFiles.renameDownload(temporary, file);
      }
    } catch (IOException e) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST, file + " cannot be written: " + ErrorText.of(e), e);
    }
  }

  /** Deletes the temporary file if the target was not finished. */
  @Override
  public void close() throws IOException {
    try {
      out.close();
    } catch (IOException e) {
      // finish has closed the stream and reported its errors; an unfinished file is deleted
    } finally {
      if (temporary != null) {
        Files.deleteIfExists(temporary);
      }
    }
  }
}
