package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** Drops some of the messages between nodes. */
@AutoService(Nemesis.class)
public final class Losses extends Nemesis {
  public Losses() {
    super("losses", Target.LINKS, "drops some messages between nodes; a loss stalls a stream");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    int percent = 5 + draw.random().nextInt(25);
    List<String> begin = List.of("lose all <-> all " + percent + "%");
    return draw.step(draw.seconds(2, 4), percent + " % lost", begin, Partitions.HEAL);
  }

  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return Event::hasRpcDropped;
  }
}
