package sandstore.wire.transport;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * The one or two threads that read and write all sockets of this process. By default gRPC starts
 * one thread to accept and two per core. With five nodes on a laptop, that costs memory and start
 * time.
 *
 * <p>They use the JDK's selectors. Netty's native selectors unpack a library into the temporary
 * folder at each start, and a kill can leave it there.
 */
public final class EventLoops {
  /**
   * With few processors, a second thread only adds thread switches. Tests set the property, because
   * they run many nodes in one process.
   */
  private static final int THREADS =
      Integer.getInteger(
          "sandstore.socketThreads", Runtime.getRuntime().availableProcessors() > 4 ? 2 : 1);

  private static final boolean DAEMON = true;

  /** Lives as long as the process. */
  public static final EventLoopGroup SHARED =
      new NioEventLoopGroup(THREADS, new DefaultThreadFactory("sockets", DAEMON));

  private EventLoops() {}
}
