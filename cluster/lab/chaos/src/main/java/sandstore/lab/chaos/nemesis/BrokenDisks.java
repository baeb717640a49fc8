package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** Every operation on a disk fails with an I/O error. */
@AutoService(Nemesis.class)
public final class BrokenDisks extends Nemesis {
  public BrokenDisks() {
    super("broken-disks", Target.NODES, "makes a disk return I/O errors; its node must notice");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    String node = draw.victim();
    String[] end = {"disk " + node + " ok", "stop " + node, "start " + node};
    return draw.step(
        draw.seconds(2, 4), "I/O errors on " + node, List.of("disk " + node + " fail"), end);
  }

  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return e ->
        (e.hasNodeExited() && e.getNodeExited().getNode().equals(step.word(1)))
            || (e.hasDiskFailed() && e.getNode().equals(step.word(1)));
  }
}
