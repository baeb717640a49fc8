// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.io.ByteStreams;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.wire.error.ErrorText;
import sandstore.wire.error.FileErrors;
import sandstore.wire.file.DurableFiles;

/**
 * An {@link OutputFile} while it is written. The bytes go into a temporary file, which {@link
 * #commit} renames and {@link #close} otherwise deletes.
 *
 * <ul>
 *   <li>The new bytes are forced to disk only if they replace old ones, or if the file has fixed
 *       permissions.
 *   <li>A rename would separate a file from its hard links or its owner. Such a file is overwritten
 *       from the complete temporary file.
 * </ul>
 */
public final class OutputDraft implements Closeable {
  private static final int BUFFER_BYTES = 1 << 16;

  /** The last step before the file is replaced. It throws if that must not happen. */
  @FunctionalInterface
  interface Precondition {
    /**
     * Tests the file, and may record the new one.
     *
     * @param complete has the new bytes
     * @param carrier the file whose attributes the result will have
     */
    void require(Path complete, Path carrier) throws IOException;
  }

  private enum Placement {
    RENAME,
    DURABLE_RENAME,
    OVERWRITE
  }

  private final Path file;
  private final @Nullable Path temporary;
  private final Placement placement;
  private final Precondition precondition;
  private final OutputStream target;
  private final OutputStream buffer = new BufferedOutputStream(new Sink(), BUFFER_BYTES);
  private long length;
  private boolean renamed;

  private OutputDraft(
      Path file,
      @Nullable Path temporary,
      Placement placement,
      Precondition precondition,
      OutputStream target) {
    this.file = file;
    this.temporary = temporary;
    this.placement = placement;
    this.precondition = precondition;
    this.target = target;
  }

  /** A draft in memory, for a part of another file. */
  public static OutputDraft into(ByteArrayOutputStream bytes) {
    return direct(Path.of(""), bytes);
  }

  static OutputDraft direct(Path file, OutputStream target) {
    return new OutputDraft(file, null, Placement.RENAME, (_, _) -> {}, target);
  }

  /**
   * @param permissions null keeps those of the old file, or leaves them to the umask
   */
  static OutputDraft viaTemporary(
      Path file,
      boolean replaces,
      @Nullable Set<PosixFilePermission> permissions,
      Precondition precondition)
      throws IOException {

    Path beside = file.toAbsolutePath().resolveSibling(".");
    boolean elsewhere = replaces && !Files.isWritable(beside);
    Path temporary =
        TemporaryFiles.nameIn(elsewhere ? Path.of(System.getProperty("java.io.tmpdir")) : beside);
    Set<PosixFilePermission> wanted =
        permissions == null && replaces ? Files.getPosixFilePermissions(file) : permissions;
    try {
      OutputStream out = TemporaryFiles.create(temporary, wanted);
      boolean inPlace =
          elsewhere || (replaces && permissions == null && !isRenamable(temporary, file));
      Placement placement =
          inPlace
              ? Placement.OVERWRITE
              : permissions == null ? Placement.RENAME : Placement.DURABLE_RENAME;
      return new OutputDraft(file, temporary, placement, precondition, out);
    } catch (IOException e) {
      TemporaryFiles.delete(temporary);
      throw e;
    }
  }

  /** Whether the old file has one name, and the same owner and group as the new one. */
  private static boolean isRenamable(Path temporary, Path file) throws IOException {
    Map<String, Object> fresh = Files.readAttributes(temporary, "unix:nlink,uid,gid");
    return fresh.equals(Files.readAttributes(file, "unix:nlink,uid,gid"));
  }

  /** A buffered stream. Closing it only flushes it. An interrupt does not close it. */
  public OutputStream stream() {
    return buffer;
  }

  /**
   * Puts the complete file in its place, and returns its length.
   *
   * @throws IOException if that fails; a file that was there before is unchanged then
   */
  public long commit() throws IOException {
    try {
      buffer.flush();
      target.close();
      if (temporary != null) {
        precondition.require(temporary, placement == Placement.OVERWRITE ? file : temporary);
        place(temporary);
      }
      return length;
    } catch (IOException e) {
      throw named(e);
    }
  }

  private void place(Path complete) throws IOException {
    switch (placement) {
      case RENAME -> DurableFiles.renameDownload(complete, file);
      case DURABLE_RENAME -> DurableFiles.rename(complete, file);
      case OVERWRITE -> overwriteFrom(complete);
    }
    renamed = placement != Placement.OVERWRITE;
  }

  /**
   * Grows the file first, so that a full disk shows before an old byte is lost. An interrupt does
   * not stop these streams.
   */
  private void overwriteFrom(Path complete) throws IOException {
    long old = Files.size(file);
    if (length > old) {
      try (InputStream in = Files.newInputStream(complete);
          OutputStream out = Files.newOutputStream(file, APPEND)) {
        in.skipNBytes(old);
        in.transferTo(out);
      } catch (IOException e) {
        truncate(old);
        throw e;
      }
    }
    try (InputStream in = Files.newInputStream(complete);
        OutputStream out = Files.newOutputStream(file, WRITE)) {
      ByteStreams.limit(in, old).transferTo(out);
    }
    truncate(length);
  }

  private void truncate(long size) throws IOException {
    try (var channel = AsynchronousFileChannel.open(file, WRITE)) {
      channel.truncate(size);
    }
  }

  /** Deletes the temporary file, unless it has become the file. */
  @Override
  public void close() throws IOException {
    try {
      target.close();
    } catch (IOException e) {
      // commit has closed the stream and reported its errors; an unfinished file is deleted
    } finally {
      if (temporary != null && renamed) {
        TemporaryFiles.forget(temporary);
      } else if (temporary != null) {
        TemporaryFiles.delete(temporary);
      }
    }
  }

  /** A full disk and a wrong name are reported as such. Any other error is a failure. */
  private IOException named(IOException e) {
    return FileErrors.isNoSpace(e) || e instanceof FileSystemException
        ? FileErrors.at(file, e)
        : new IOException(file + ": " + ErrorText.of(e), e);
  }

  /** Counts the bytes, and adds the name of the file to an error. */
  private final class Sink extends OutputStream {
    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      try {
        target.write(bytes, offset, count);
        length += count;
      } catch (IOException e) {
        throw named(e);
      }
    }
  }
}
