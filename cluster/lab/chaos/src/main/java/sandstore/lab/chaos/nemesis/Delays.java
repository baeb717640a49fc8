package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** Delays all messages on some links. */
@AutoService(Nemesis.class)
public final class Delays extends Nemesis {
  public Delays() {
    super("delays", Target.LINKS, "delays messages between nodes by part of the election timeout");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    int millis = 20 + draw.random().nextInt((int) (draw.election() * 200));
    String node = draw.random().nextBoolean() ? "all" : draw.anyNode();
    String what = node + " delayed by " + millis + " ms";
    String slow = "slow " + node + " <-> all " + millis + "ms +-" + millis / 2 + "ms";
    return draw.step(draw.seconds(2, 4), what, List.of(slow), Partitions.HEAL);
  }

  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return e -> e.hasRpcSent() && e.getRpcSent().getDelayMillis() > 0;
  }
}
