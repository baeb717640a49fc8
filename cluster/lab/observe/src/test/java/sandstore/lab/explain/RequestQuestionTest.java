package sandstore.lab.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.NodeExited;
import sandstore.proto.RequestServed;

final class RequestQuestionTest {
  private final EventLog log = new EventLog(256, ClusterView.EMPTY);

  @Test
  void aFloodOfRefusalsPushesOutNeitherAFailureNorItsCause() {
    add(
        Event.newBuilder()
            .setNodeExited(NodeExited.newBuilder().setNode("node1").setCause("killed by the lab")));
    request(1, 503);
    for (int id = 2; id < 20_000; id++) {
      request(id, 404);
    }

    Explanation answer = Questions.ask(List.of("request"), log);

    assertThat(answer.chain())
        .map(Explanation.Citation::says)
        .containsExactly(
            "node1 ended: killed by the lab", "request r1, GetObject b/k, got 503 after 0 ms");
    assertThat(Questions.ask(List.of("request", "19000"), log).says()).contains("r19000", "404");
  }

  private void request(int id, int status) {
    add(
        Event.newBuilder()
            .setRequestServed(
                RequestServed.newBuilder()
                    .setId("r" + id)
                    .setOperation("GetObject")
                    .setKey("b/k")
                    .setStatus(status)));
  }

  private void add(Event.Builder event) {
    long order = log.last() + 1;
    log.add(
        new LabEvent(order, 0, event.setNode("s3").setNanos(order * 1_000_000_000).build()),
        ClusterView.EMPTY);
  }
}
