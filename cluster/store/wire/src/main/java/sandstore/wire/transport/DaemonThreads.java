package sandstore.wire.transport;

import java.util.concurrent.ThreadFactory;

/**
 * Creates daemon threads, which do not keep a process alive.
 *
 * @param name the name of each thread in a thread dump
 */
public record DaemonThreads(String name) implements ThreadFactory {
  @Override
  public Thread newThread(Runnable run) {
    Thread thread = new Thread(run, name);
    thread.setDaemon(true);
    return thread;
  }
}
