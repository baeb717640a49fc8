// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.RaftProgram;

/**
 * What a program sends for one write, on three nodes without faults. A client makes {@value
 * #WRITES} writes, each after the commit of the one before. The leader gets a heartbeat only if it
 * needs one for that commit. The election does not count.
 *
 * @param messages requests and replies
 * @param bytes of their JSON, without spaces
 */
public record WriteTraffic(double messages, long bytes) {
  /** The number of writes that the figures are the mean of. */
  public static final int WRITES = 20;

  /** The figures of the lab's own program, which follows Figure 2 of the paper. */
  public static final WriteTraffic REFERENCE = new WriteTraffic(4, 478);

  private static final int MAX_HEARTBEATS = 10 + 3 * WRITES;

  /** Empty if the program does not commit the writes. */
  static Optional<WriteTraffic> of(RaftProgram program) throws InterruptedException {
    RaftStage stage = RaftStage.COMMIT;
    Simulation run = new Simulation(program, RunStart.empty(3), RaftProperty.of(stage));
    Optional<String> leader = new ProgressCheck(run, stage, OptionalLong.empty()).elect();
    if (leader.isEmpty()) {
      return Optional.empty();
    }
    ReliableNetwork network = new ReliableNetwork(run, stage, OptionalLong.empty());
    network.play(RaftMove.Kind.HEARTBEAT, leader.get());
    int earlier = run.network().size();
    for (int i = 0; i < WRITES; i++) {
      if (!commitsWrite(run, network, leader.get())) {
        return Optional.empty();
      }
    }
    List<Simulation.Sent> sent = run.network().subList(earlier, run.network().size());
    long bytes =
        sent.stream()
            .map(Simulation.Sent::message)
            .map(ProgramMessage::json)
            .mapToLong(json -> json.getBytes(UTF_8).length)
            .sum();
    return Optional.of(
        new WriteTraffic((double) sent.size() / WRITES, Math.round((double) bytes / WRITES)));
  }

  private static boolean commitsWrite(Simulation run, ReliableNetwork network, String leader)
      throws InterruptedException {
    int index = run.node(leader).log().size() + 1;
    network.play(RaftMove.Kind.PROPOSE, leader);
    for (int i = 0; i < MAX_HEARTBEATS && run.node(leader).committed() < index; i++) {
      network.play(RaftMove.Kind.HEARTBEAT, leader);
    }
    return network.isRunning() && run.node(leader).committed() >= index;
  }

  /** Such as {@code 4.0 messages and 480 bytes}. */
  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%.1f messages and %,d bytes", messages, bytes);
  }
}
