// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.nemesis;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import sandstore.proto.Event;
import sandstore.wire.settings.TopologyKind;

/** Stops, slows and steps the cluster's clock. The store must behave as if nothing had happened. */
@AutoService(Nemesis.class)
public final class ClockFaults extends Nemesis {
  /** The name in commands and schedules. */
  public static final String NAME = "clock";

  private static final int[] SLOWDOWNS = {2, 10, 30, 100};
  private static final int MAX_STEPS = 12;

  public ClockFaults() {
    super(
        NAME, Target.CLOCK, "stops the cluster's clock, slows it down, or steps through messages");
  }

  @Override
  public boolean fits(TopologyKind topology, int nodes) {
    return true;
  }

  @Override
  ScheduleStep draw(FaultDraw draw) {
    double seconds = draw.seconds(1.5 * draw.election(), 5 * draw.election());
    return switch (draw.random().nextInt(3)) {
      case 0 -> draw.step(seconds, "a stop of the clock", List.of("clock stop"), "clock run");
      case 1 -> {
        String rate = "1/" + SLOWDOWNS[draw.random().nextInt(SLOWDOWNS.length)];
        yield draw.step(
            seconds, "slow motion at " + rate, List.of("clock run " + rate), "clock run");
      }
      default -> {
        int steps = draw.random().nextInt(2, MAX_STEPS + 1);
        List<String> lines = new ArrayList<>(List.of("clock stop"));
        lines.addAll(Collections.nCopies(steps, "clock next"));
        yield draw.step(seconds, "a stop with " + steps + " steps", lines, "clock run");
      }
    };
  }

  @Override
  Predicate<Event> effect(ScheduleStep step) {
    return e -> e.hasClockChanged() && e.getClockChanged().getRate() < 1;
  }
}
