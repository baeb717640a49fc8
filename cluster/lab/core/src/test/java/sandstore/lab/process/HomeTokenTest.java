// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.Token;

class HomeTokenTest {
  private static final int THREADS = 4;
  @TempDir private Path folder;

  @Test
  void concurrentFirstUsesGetTheTokenThatNodesRead() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      for (int round = 0; round < 20; round++) {
        try (LabHome home = LabHome.open(folder.resolve("home" + round))) {
          CyclicBarrier start = new CyclicBarrier(THREADS);
          Callable<Token> firstUse =
              () -> {
                start.await();
                return home.token();
              };
          for (Future<Token> token : threads.invokeAll(Collections.nCopies(THREADS, firstUse))) {
            assertThat(home.tokenFile()).hasContent(token.get().hex());
          }
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
