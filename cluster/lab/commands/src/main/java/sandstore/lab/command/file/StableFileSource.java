package sandstore.lab.command.file;

import com.google.common.io.ByteStreams;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import sandstore.lab.reply.ByteSizes;

/**
 * A regular file, up to the length that it had when it was opened. Bytes that another program
 * appends meanwhile, as to a log, are left out. If it changes the bytes before them, reading fails:
 * the copy would be a mix of two versions.
 */
final class StableFileSource implements LocalSource {
  /** The file is not the same any more. */
  static final class FileChangedException extends IOException {
    FileChangedException(String message) {
      super(message);
    }
  }

  private final Path file;
  private final BasicFileAttributes attributes;
  private final FileChannel channel;
  private final long length;
  private boolean grew;

  StableFileSource(Path file) throws IOException {
    this.file = file;
    this.attributes = Files.readAttributes(file, BasicFileAttributes.class);
    this.channel = FileChannel.open(file, StandardOpenOption.READ);
    this.length = channel.size();
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public InputStream stream() throws IOException {
    channel.position(0);
    return new FilterInputStream(ByteStreams.limit(Channels.newInputStream(channel), length)) {
      @Override
      public int read() throws IOException {
        return checked(super.read());
      }

      @Override
      public int read(byte[] to, int offset, int size) throws IOException {
        return checked(super.read(to, offset, size));
      }

      @Override
      public void close() {
        // the next attempt reads the same channel
      }
    };
  }

  @Override
  public String remark() {
    String name = String.valueOf(file.getFileName());
    String stored = ByteSizes.of(length);
    return grew ? name + " grew while it was read; the first " + stored + " are stored" : "";
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /**
   * Checks the file when its end is reached.
   *
   * @param read what a stream's {@code read} returned: negative at the end
   */
  private int checked(int read) throws IOException {
    if (read < 0) {
      requireUnchanged();
    }
    return read;
  }

  private void requireUnchanged() throws IOException {
    long size = channel.size();
    if (size < length) {
      String sizes = ByteSizes.of(length) + " to " + ByteSizes.of(size);
      throw new FileChangedException(file + " shrank from " + sizes + " while it was read");
    }
    if (channel.position() < length) {
      throw new FileChangedException(file + " has fewer bytes than its size says");
    }
    grew |= size > length;
    BasicFileAttributes now;
    try {
      now = Files.readAttributes(file, BasicFileAttributes.class);
    } catch (NoSuchFileException e) {
      return; // the file was deleted, and the open channel still has all its bytes
    }
    boolean same = Objects.equals(now.fileKey(), attributes.fileKey()) && now.size() == length;
    if (same && !now.lastModifiedTime().equals(attributes.lastModifiedTime())) {
      throw new FileChangedException(file + " changed while it was read");
    }
  }
}
