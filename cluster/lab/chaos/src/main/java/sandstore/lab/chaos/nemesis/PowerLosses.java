package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** A power loss: a node loses all data that it has not fsynced. */
@AutoService(Nemesis.class)
public final class PowerLosses extends Nemesis {
  public PowerLosses() {
    super("powerlosses", Target.NODES, "kills one node or all, and drops what was not fsynced");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    boolean all = draw.random().nextInt(4) == 0;
    String node = all ? "all" : draw.victim();
    double seconds = all ? draw.seconds(0.2, 0.5) : draw.seconds(1, 3);
    return draw.step(
        seconds, "power loss of " + node, List.of("powerloss " + node), "start " + node);
  }

  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return Event::hasPowerLost;
  }
}
