package sandstore.node.service;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.data.DataConnection;
import sandstore.wire.error.ErrorText;
import sandstore.wire.server.DataConnectionListener;

/** The data connection of one gRPC call, on the server's side. Not thread-safe. */
final class DataConnectionCall {
  private final @Nullable DataConnectionListener dataListener;
  private final TransferBuffers buffers;
  private final NodeId caller;
  private @Nullable DataConnection connection;

  /**
   * @param dataListener null if this node accepts no data connections
   */
  DataConnectionCall(
      @Nullable DataConnectionListener dataListener, TransferBuffers buffers, NodeId caller) {
    this.dataListener = dataListener;
    this.buffers = buffers;
    this.caller = caller;
  }

  TransferBuffers buffers() {
    return buffers;
  }

  /**
   * @param id the connection that the request names; 0 if the data is in the frames
   * @throws DefiniteFailure if the caller has no such connection
   */
  void use(long id) {
    if (id == 0) {
      return;
    }
    connection = dataListener == null ? null : dataListener.take(id, caller.name());
    if (connection == null) {
      throw new DefiniteFailure(Failure.Code.UNREACHABLE, "no such data connection of " + caller);
    }
  }

  boolean isZeroCopy() {
    return connection != null && connection.isZeroCopy();
  }

  boolean isUsed() {
    return connection != null;
  }

  /**
   * Fills the buffer up to its limit.
   *
   * @param wanted false if the call was cancelled
   * @throws DefiniteFailure if the call is cancelled or the connection breaks before that
   */
  void read(ByteBuffer to, BooleanSupplier wanted) {
    try {
      if (connection == null) {
        throw new DefiniteFailure(
            Failure.Code.BAD_REQUEST,
            "the frame announces data, but the call has no data connection");
      }
      if (!connection.read(to, idle -> wanted.getAsBoolean())) {
        throw new DefiniteFailure(Failure.Code.CANCELLED, "the caller went away");
      }
    } catch (IOException e) {
      throw broken(e);
    }
  }

  /**
   * @return false if the call was cancelled before all bytes were sent
   * @throws DefiniteFailure if the connection breaks, or the caller accepts no bytes
   */
  boolean write(ByteBuffer from, DataConnection.StallPolicy patience) {
    try {
      return connection != null && connection.write(from, patience);
    } catch (IOException e) {
      throw broken(e);
    }
  }

  /** Sends bytes of a source without a copy in this process. */
  boolean write(DataConnection.Source source, long length, DataConnection.StallPolicy patience) {
    try {
      return connection != null && connection.write(source, length, patience);
    } catch (IOException e) {
      throw broken(e);
    }
  }

  private static DefiniteFailure broken(IOException e) {
    return new DefiniteFailure(
        Failure.Code.UNREACHABLE,
        "the data connection broke: " + ErrorText.withoutClassNames(e.getMessage()),
        e);
  }

  /**
   * Gives the connection back at the end of the call.
   *
   * @param complete whether every announced byte was sent or received
   */
  void release(boolean complete) {
    if (connection != null) {
      connection.release(complete);
      connection = null;
    }
  }
}
