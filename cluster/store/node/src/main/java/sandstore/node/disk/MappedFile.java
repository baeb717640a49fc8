package sandstore.node.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Maps a file of fixed size into memory. What a process writes there survives its end, also by
 * SIGKILL, because the pages belong to the operating system.
 */
final class MappedFile {
  private static final int FILL_BYTES = 64 << 10;

  private MappedFile() {}

  /**
   * Maps the file. A new file, or one of another size, is first filled with zeros: a sparse file
   * would end the process with SIGBUS when the disk is full.
   */
  static MappedByteBuffer open(Path path, int bytes) throws IOException {
    try (FileChannel channel = FileChannel.open(path, Disk.Mode.CREATE_OR_WRITE.options)) {
      if (channel.size() != bytes) {
        channel.truncate(0);
        ByteBuffer zeros = ByteBuffer.allocate(FILL_BYTES);
        for (int at = 0; at < bytes; ) {
          zeros.position(0).limit(Math.min(FILL_BYTES, bytes - at));
          at += channel.write(zeros, at);
        }
      }
      return channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes);
    }
  }
}
