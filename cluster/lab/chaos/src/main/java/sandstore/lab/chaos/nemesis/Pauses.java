package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** SIGSTOP for a part of the election timeout, for all of it, or for many times that. */
@AutoService(Nemesis.class)
public final class Pauses extends Nemesis {
  private static final double[] ELECTIONS = {0.2, 1, 1, 3, 3, 3, 10};

  public Pauses() {
    super("pauses", Target.NODES, "pauses a process for 0.2, 1, 3 or 10 election timeouts");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    double times = ELECTIONS[draw.random().nextInt(ELECTIONS.length)];
    String node = draw.victim();
    double seconds = Math.max(0.2, Math.min(draw.left(), times * draw.election()));
    String what = "pause " + node + " for " + times + " election timeouts";
    return draw.step(seconds, what, List.of("pause " + node), "resume " + node);
  }

  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return e -> e.hasNodePaused() && e.getNodePaused().getNode().equals(step.word(1));
  }
}
