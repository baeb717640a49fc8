// SPDX-License-Identifier: Apache-2.0
package sandstore;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Lets a test with {@link OnProcesses} wait until no other one runs. */
final class ProcessTurn
    implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
  private static final Path LOCK =
      Path.of(
          System.getProperty("java.io.tmpdir"),
          "sandstore-tests-" + System.getProperty("user.name") + ".lock");

  /** A class and its running test both hold the turn. */
  private static final AtomicInteger HOLDERS = new AtomicInteger();

  private static @Nullable FileChannel lock;

  /** Whether a test of this JVM has the turn. */
  static boolean isTaken() {
    return HOLDERS.get() > 0;
  }

  private static synchronized void take() throws IOException {
    if (HOLDERS.getAndIncrement() == 0) {
      lock = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      var unused = lock.lock(); // closing the channel releases it
    }
  }

  private static synchronized void release() throws IOException {
    if (HOLDERS.decrementAndGet() == 0 && lock != null) {
      lock.close();
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    take();
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    take();
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    release();
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    release();
  }
}
