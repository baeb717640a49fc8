package sandstore.lab.chaos.nemesis;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One fault of a schedule. Its lines are lab commands. Placeholders stand for values that are known
 * only when the fault begins: {@code {leader}}, {@code {others}} (all other nodes), {@code {next}}
 * (the name of a new member), {@code {site of node2}}, {@code {file}} and {@code {holder}} (a file
 * of a workload, and a node that has one of its chunks).
 *
 * @param at seconds after the start of the schedule
 * @param seconds its duration
 * @param nemesis the name of its nemesis
 * @param what a short description, for example {@code the leader alone}
 * @param begin the commands that inject it
 * @param end the commands that heal it; the player ignores a refusal if nothing is left to heal
 */
public record ScheduleStep(
    double at,
    @JsonProperty("lasts") double seconds,
    String nemesis,
    String what,
    List<String> begin,
    List<String> end) {
  public ScheduleStep {
    begin = List.copyOf(begin);
    end = List.copyOf(end);
  }

  double until() {
    return at + seconds;
  }

  Nemesis.Target target() {
    return Nemesis.CATALOG.named(nemesis).target();
  }

  /** A word of the first command, from 0; for example the node that is killed. */
  String word(int index) {
    return begin.get(0).split(" ")[index];
  }
}
