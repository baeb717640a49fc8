package sandstore.lab.attach;

import io.grpc.Server;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.Lab;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Token;
import sandstore.wire.server.GrpcServers;
import sandstore.wire.transport.DaemonThreads;

/** Lets other terminals attach to a lab until it closes. */
public final class AttachServer {
  private static final Logger LOG = LoggerFactory.getLogger(AttachServer.class);

  private final Lab lab;
  private final ExecutorService executor =
      Executors.newCachedThreadPool(new DaemonThreads("attach"));

  private @Nullable LabEndpoint endpoint;
  private @Nullable Server server;
  private boolean closed;

  public AttachServer(Lab lab) {
    this.lab = lab;
    lab.beforeClose(this::close);
  }

  /**
   * Starts the server and writes its port to the home. Idempotent. A failure is only logged,
   * because the lab works without attached terminals.
   */
  public synchronized void open() {
    if (server != null || closed) {
      return;
    }
    try {
      Token token = lab.workspaces().own().lifecycle().home().token();
      endpoint = new LabEndpoint(lab);
      server =
          GrpcServers.open(NodeId.LAB, 0, token, new LinkGate(), RpcTap.SILENT, executor)
              .addService(endpoint)
              .build()
              .start();
      lab.workspaces().own().lifecycle().home().setAttachPort(server.getPort());
    } catch (IOException e) {
      LOG.warn("no terminal can attach", e);
      close();
    }
  }

  /** Disconnects all terminals, and interrupts their commands. */
  private synchronized void close() {
    closed = true;

    if (endpoint != null) {
      endpoint.close();
    }
    if (server != null) {
      server.shutdownNow();
    }
    // The executor stays: its threads deliver the cancellations, and end when they are idle.
  }
}
