package sandstore.lab.chaos.nemesis;

import java.util.List;
import java.util.stream.Stream;
import sandstore.wire.settings.TopologyKind;

/**
 * Four schedules for three nodes that break a store without consensus: the old leader continues
 * alone while the others choose a new one. They do no harm to Raft.
 */
public final class ScriptedSchedules {
  private static final double SECONDS = 20;

  private ScriptedSchedules() {}

  /** All four schedules. The seed decides only what the clients do. */
  public static List<Schedule> all(long seed, TopologyKind topology) {
    var clientsChangeSides =
        List.of(
            leaderWithClients("partition {leader} | {others},client"),
            partition(9.5, 5, "the leader alone, clients with the others", List.of(), "heal"));
    var oldLeaderDies =
        List.of(
            leaderWithClients("kill {leader}", "heal"),
            new ScheduleStep(14, 1, "kills", "it comes back", List.of(), List.of("start all")));
    var isolatedOnce = List.of(leaderAlone(1, 10));
    var isolatedTwice = List.of(leaderAlone(1, 7), leaderAlone(10, 7));
    return Stream.of(clientsChangeSides, isolatedOnce, oldLeaderDies, isolatedTwice)
        .map(steps ->
            new Schedule(seed, topology.toString(), 3, SECONDS, List.of("partitions"), steps))
        .toList();
  }

  private static ScheduleStep leaderAlone(double at, double seconds) {
    List<String> begin = List.of("partition {leader} | {others}");
    return partition(at, seconds, "the leader alone", begin, "heal");
  }

  private static ScheduleStep leaderWithClients(String... end) {
    List<String> begin = List.of("partition {leader},client | {others}");
    return partition(1, 8, "the leader and all clients alone", begin, end);
  }

  private static ScheduleStep partition(
      double at, double seconds, String what, List<String> begin, String... end) {
    return new ScheduleStep(at, seconds, "partitions", what, begin, List.of(end));
  }
}
