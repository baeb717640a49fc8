// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

final class ViewListenersTest {
  @Test
  void aListenerThatThrowsGetsTheNextEvent() throws Exception {
    var listeners = new ViewListeners();
    var next = new CompletableFuture<Long>();
    AutoCloseable subscription =
        listeners.add((event, view) -> {
          if (event.order() == 1) {
            throw new IllegalStateException("a bug");
          }
          next.complete(event.order());
        });
    try (subscription) {
      listeners.publish(new LabEvent(1, 0, Event.getDefaultInstance()), ClusterView.EMPTY);
      listeners.publish(new LabEvent(2, 0, Event.getDefaultInstance()), ClusterView.EMPTY);
      assertThat(next.get(1, TimeUnit.MINUTES)).isEqualTo(2);
    }
  }
}
