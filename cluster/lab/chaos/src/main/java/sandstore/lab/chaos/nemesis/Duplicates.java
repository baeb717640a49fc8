package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** Requests arrive twice, between nodes and from clients. */
@AutoService(Nemesis.class)
public final class Duplicates extends Nemesis {
  private static final long MIN_RECEIVED = 10;

  public Duplicates() {
    super("duplicates", Target.LINKS, "delivers requests twice, between nodes and from clients");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    int percent = 50 + draw.random().nextInt(51);
    List<String> begin =
        List.of(
            "duplicate all <-> all " + percent + "%", "duplicate client -> all " + percent + "%");
    return draw.step(
        draw.seconds(2, 4), percent + " % twice", begin, Partitions.HEAL, "heal client -> all");
  }

  private record Flow(String from, String to, String kind) {}

  /** On some link, over a quarter more requests of one kind arrived than were sent. */
  @Override
  Predicate<Event> effect(ScheduleStep step) {
    Map<Flow, Long> sentByFlow = new HashMap<>();
    Map<Flow, Long> receivedByFlow = new HashMap<>();
    return e -> {
      if (e.hasRpcSent()) {
        Flow flow = new Flow(e.getNode(), e.getRpcSent().getTo(), e.getRpcSent().getKind());
        sentByFlow.merge(flow, 1L + e.getRpcSent().getLikeIt(), Long::sum);
      } else if (e.hasRpcReceived()) {
        var rpc = e.getRpcReceived();
        Flow flow = new Flow(rpc.getFrom(), e.getNode(), rpc.getKind());
        long received = receivedByFlow.merge(flow, 1L + rpc.getLikeIt(), Long::sum);
        long sent = sentByFlow.getOrDefault(flow, 0L);
        return received > MIN_RECEIVED && sent > 0 && received > sent * 5 / 4;
      }
      return false;
    };
  }
}
