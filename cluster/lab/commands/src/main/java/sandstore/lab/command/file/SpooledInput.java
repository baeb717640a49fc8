package sandstore.lab.command.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.syntax.UsageException;

/**
 * Input without a known length, copied into a temporary file in the lab's home. So the client knows
 * the length before the upload, a slow source does not hold up the upload, and a second attempt can
 * read the bytes again. The system deletes the file when it is closed.
 */
final class SpooledInput implements LocalSource {
  private static final int BLOCK_BYTES = 1 << 16;

  /** The disk must have room for this copy, and for three replicas in the store. */
  private static final int COPIES = 4;

  private final FileChannel spool;
  private final long length;

  private SpooledInput(FileChannel spool, long length) {
    this.spool = spool;
    this.length = length;
  }

  /**
   * Copies the whole input.
   *
   * @param from stays open
   * @param name of the source, for messages
   * @throws UsageException if the input is larger than a quarter of the free space in the home
   */
  static SpooledInput of(InputStream from, String name, CommandContext context)
      throws IOException, InterruptedException {
    Path home = context.lab().home();
    long maxBytes = Files.getFileStore(home).getUsableSpace() / COPIES;
    FileChannel spool =
        FileChannel.open(
            home.resolve("input-" + Long.toHexString(ThreadLocalRandom.current().nextLong())),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    try {
      return new SpooledInput(spool, copy(from, spool, maxBytes, name, context));
    } catch (IOException | RuntimeException e) {
      spool.close();
      if (e instanceof ClosedByInterruptException) {
        var unused = Thread.interrupted();
        throw new InterruptedException();
      }
      throw e;
    }
  }

  /** Returns how many bytes were copied. */
  private static long copy(
      InputStream from, FileChannel spool, long maxBytes, String name, CommandContext context)
      throws IOException {
    TransferReport report = new TransferReport(context, "read " + name);
    OutputStream to = Channels.newOutputStream(spool);
    byte[] block = new byte[BLOCK_BYTES];
    long length = 0;
    for (int n = from.read(block); n >= 0; n = from.read(block)) {
      length += n;
      if (length > maxBytes) {
        throw new UsageException(
            "%s is larger than %s, a quarter of the free space in %s; nothing is stored"
                .formatted(name, ByteSizes.of(maxBytes), context.lab().home()),
            "store it in parts, or start the lab with a --home on a larger disk");
      }
      to.write(block, 0, n);
      report.moved(length, 0, "");
    }
    return length;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public InputStream stream() throws IOException {
    spool.position(0);
    return Channels.newInputStream(spool);
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }
}
