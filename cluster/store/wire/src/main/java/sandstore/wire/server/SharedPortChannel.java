// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.server;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Consumer;
import sandstore.wire.data.DataConnectionHandshake;

/**
 * A listening socket for both gRPC and data connections, so that a deployed node needs only one
 * open port. The first byte of a connection decides: after {@link
 * DataConnectionHandshake#TLS_MARK}, gRPC sees a closed connection, and the open socket goes to the
 * {@link DataConnectionListener}.
 */
final class SharedPortChannel extends NioServerSocketChannel {
  private final Consumer<SocketChannel> dataListener;

  /** The listener is called on a network thread, so it must not block. */
  SharedPortChannel(Consumer<SocketChannel> dataListener) {
    this.dataListener = dataListener;
  }

  @Override
  protected int doReadMessages(List<Object> accepted) throws IOException {
    SocketChannel socket = javaChannel().accept();
    if (socket == null) {
      return 0;
    }
    accepted.add(new AcceptedChannel(socket));
    return 1;
  }

  private final class AcceptedChannel extends NioSocketChannel {
    private boolean isGrpc;
    private volatile boolean isData;
    private volatile boolean handedOver;

    AcceptedChannel(SocketChannel socket) {
      super(SharedPortChannel.this, socket);
    }

    @Override
    protected int doReadBytes(ByteBuf buffer) throws Exception {
      if (isGrpc) {
        return super.doReadBytes(buffer);
      }
      if (isData) {
        return -1;
      }
      int count = buffer.writeBytes(javaChannel(), 1);
      isData =
          count == 1 && buffer.getByte(buffer.readerIndex()) == DataConnectionHandshake.TLS_MARK;
      isGrpc = count == 1 && !isData;
      return isData ? -1 : count; // at the end of a stream, Netty closes its channel
    }

    @Override
    protected void doClose() throws Exception {
      if (!isData) {
        super.doClose();
      } else if (!handedOver) {
        handedOver = true;
        dataListener.accept(javaChannel());
      }
    }

    @Override
    public boolean isOpen() {
      return !handedOver && super.isOpen();
    }

    @Override
    public boolean isActive() {
      return !handedOver && super.isActive();
    }
  }
}
