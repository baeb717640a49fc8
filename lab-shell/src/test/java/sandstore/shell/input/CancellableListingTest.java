// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class CancellableListingTest {
  @Test
  void typingEndsTheWaitForASlowFolder() {
    CountDownLatch answer = new CountDownLatch(1);
    AtomicInteger asked = new AtomicInteger();
    FolderListing slow =
        (path, begin) -> {
          Uninterruptibles.awaitUninterruptibly(answer);
          return new FolderListing.Names(List.of("late"), false);
        };
    var names = new CancellableListing(slow, () -> asked.incrementAndGet() > 0).names("/", "");
    answer.countDown();
    assertThat(names).isEqualTo(FolderListing.Names.NONE);
    assertThat(asked).hasValue(1);
  }
}
