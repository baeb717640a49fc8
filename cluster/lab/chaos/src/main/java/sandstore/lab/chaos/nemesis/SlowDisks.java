package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;

/** Delays each write and each fsync of one node. */
@AutoService(Nemesis.class)
public final class SlowDisks extends Nemesis {
  private static final int MIN_MILLIS = 30;

  public SlowDisks() {
    super("slow-disks", Target.NODES, "delays each write and fsync on a disk by 30 to 130 ms");
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    String node = draw.anyNode();
    int millis = MIN_MILLIS + draw.random().nextInt(100);
    String what = "the disk of " + node + " is slow by " + millis + " ms";
    List<String> begin = List.of("disk " + node + " slow " + millis + "ms");
    return draw.step(draw.seconds(2, 4), what, begin, "disk " + node + " ok");
  }

  /** A call to the node took at least as long as the shortest delay. */
  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return e ->
        e.hasRpcAnswered()
            && e.getRpcAnswered().getTo().equals(step.word(1))
            && e.getRpcAnswered().getTookMicros() >= MIN_MILLIS * 1000L;
  }
}
