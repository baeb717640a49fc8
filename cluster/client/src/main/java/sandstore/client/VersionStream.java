package sandstore.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.util.Iterator;
import java.util.Optional;
import sandstore.proto.Manifest;

/** The bytes of one version of a file. It fetches a piece when the reader needs it. */
final class VersionStream extends InputStream {
  private final ReplicaReader reader;
  private final Deadline deadline;
  private final Iterator<Piece> pieces;
  private ByteBuffer buffer = ByteBuffer.allocate(0);

  VersionStream(ClientResources client, CallContext call, Manifest version, Range range) {
    long length = version.getInfo().getLength();
    reader =
        new ReplicaReader(
            client, Optional.empty(), call, new TransferMeter(Progress.NONE, -1, "from"));
    deadline = call.deadline();
    pieces = Piece.within(Piece.of(version), range.from(length), range.to(length)).iterator();
  }

  @Override
  public int read() throws IOException {
    return fill() ? buffer.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    if (length > 0 && !fill()) {
      return -1;
    }
    int n = Math.min(length, buffer.remaining());
    buffer.get(to, offset, n);
    return n;
  }

  private boolean fill() throws IOException {
    if (buffer.hasRemaining()) {
      return true;
    }
    ChunkBuffers.release(buffer.array());
    buffer = ByteBuffer.allocate(0);
    if (!pieces.hasNext()) {
      return false;
    }
    Piece piece = pieces.next();
    byte[] bytes = ChunkBuffers.take(piece.length());
    deadline.progressed();
    try {
      reader.fetch(piece, bytes);
    } catch (InterruptedException e) {
      throw new ClosedByInterruptException();
    }
    buffer = ByteBuffer.wrap(bytes);
    return true;
  }
}
