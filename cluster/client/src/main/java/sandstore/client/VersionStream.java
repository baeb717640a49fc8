package sandstore.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;

/** The bytes of one version of a file. It fetches a piece when the reader needs it. */
final class VersionStream extends InputStream {
  private final ReplicaReader reader;
  private final Deadline deadline;
  private final Range range;
  private final Relocation relocation;
  private ListIterator<Piece> pieces;
  private ByteBuffer buffer = ByteBuffer.allocate(0);

  /** Finds the chunks of the version again, or throws the failure. */
  interface Relocation {
    Manifest after(DefiniteFailure failure) throws InterruptedException;
  }

  VersionStream(
      ClientResources client,
      CallContext call,
      Manifest version,
      Range range,
      Relocation relocation) {
    this.range = range;
    this.relocation = relocation;
    reader =
        new ReplicaReader(
            client, Optional.empty(), call, new TransferMeter(Progress.NONE, -1, "from"));
    deadline = call.deadline();
    pieces = pieces(version, range).listIterator();
  }

  private static List<Piece> pieces(Manifest version, Range range) {
    long length = version.getInfo().getLength();
    return Piece.within(Piece.of(version), range.from(length), range.to(length));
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

  private void fetch(Piece piece, byte[] to) throws InterruptedException {
    try {
      reader.fetch(piece, to);
    } catch (DefiniteFailure e) {
      pieces = pieces(relocation.after(e), range).listIterator(pieces.previousIndex());
      reader.fetch(pieces.next(), to);
    }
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
      fetch(piece, bytes);
    } catch (InterruptedException e) {
      throw new ClosedByInterruptException();
    }
    buffer = ByteBuffer.wrap(bytes);
    return true;
  }
}
