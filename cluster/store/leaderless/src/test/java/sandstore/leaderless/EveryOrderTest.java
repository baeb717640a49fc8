// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.leaderless.SimulatedRing.Context;
import sandstore.leaderless.SimulatedRing.Host;
import sandstore.leaderless.SimulatedRing.HostMistake;
import sandstore.leaderless.SimulatedRing.Message;
import sandstore.proto.QuorumSettings;

/**
 * Runs a few requests on three replicas in every order of their messages. In each run, one message
 * may be lost, or arrive after its timeout.
 */
@Tag("slow")
final class EveryOrderTest {
  private static final String KEY = "/k";
  private static final QuorumSettings SAFE =
      QuorumRules.defaults(3, 3).toBuilder().setVirtualNodes(1).build();

  /** One run. The key begins with the value {@code old}, which each client has read. */
  private static final class Run {
    final SimulatedRing ring;
    final List<String> waiting;
    final Context old;
    int faults = 1;

    /** A request is a word and a node: {@code read 3}, {@code delete 2}, or a value and a node. */
    Run(QuorumSettings settings, List<String> requests) {
      ring = new SimulatedRing(settings, HostMistake.NONE);
      waiting = new ArrayList<>(requests);
      ring.write(ring.hosts.getFirst(), KEY, "old", Context.NONE);
      ring.deliverAll();
      old = ring.readNow(ring.hosts.getFirst(), KEY);
      ring.nanos += 1_000_000;
    }

    List<Runnable> moves() {
      List<Runnable> moves = new ArrayList<>();
      waiting.forEach(request -> moves.add(() -> start(request)));
      for (Message message : ring.network) {
        moves.add(() -> take(message).deliver().run());
        if (faults > 0) {
          moves.add(() -> timeOut(take(message)));
        }
        if (faults > 0 && message.request()) {
          moves.add(() -> timeOut(message));
        }
      }
      return moves;
    }

    private Message take(Message message) {
      ring.network.remove(message);
      return message;
    }

    private void timeOut(Message message) {
      faults--;
      message.timeOut().run();
    }

    private void start(String request) {
      waiting.remove(request);
      Host via = ring.hosts.get(request.charAt(request.length() - 1) - '1');
      if (request.startsWith("read")) {
        ring.read(via, KEY, _ -> {});
      } else {
        ring.write(via, KEY, request, old);
      }
    }
  }

  /** Depth first. The nodes cannot be copied, so each branch replays its moves. */
  private static final class Search {
    final QuorumSettings settings;
    final List<String> requests;
    final Set<String> seen = new HashSet<>();
    final List<String> violations = new ArrayList<>();

    Search(QuorumSettings settings, String requests) {
      this.settings = settings;
      this.requests = Splitter.on(", ").splitToList(requests);
      visit(new ArrayList<>(), replay(List.of()));
    }

    private Run replay(List<Integer> path) {
      Run run = new Run(settings, requests);
      path.forEach(move -> run.moves().get(move).run());
      return run;
    }

    private void visit(List<Integer> path, Run run) {
      if (!seen.add(run.ring.fingerprint() + " " + run.faults)) {
        return;
      }
      int moves = run.moves().size();
      if (moves == 0) {
        run.ring.healAndCheck();
      }
      violations.addAll(run.ring.violations);
      for (int move = 0; move < moves && violations.isEmpty(); move++) {
        Run next = move == 0 ? run : replay(path);
        next.moves().get(move).run();
        path.add(move);
        visit(path, next);
        path.removeLast();
      }
    }
  }

  static List<String> requests() {
    return TestSize.first(
        3,
        List.of(
            "new 1, read 3",
            "new 1, other 2",
            "new 1, delete 2",
            "delete 1, read 3",
            "new 1, other 1"));
  }

  @ParameterizedTest
  @MethodSource("requests")
  @LongForm
  void theDefaultsLoseNothingInAnyOrder(String requests) {
    Search search = new Search(SAFE, requests);
    assertThat(search.violations).isEmpty();
    assertThat(search.seen.size()).as("different states").isGreaterThan(500);
  }

  @Test
  void theSearchFindsTheStaleReadOfASmallQuorum() {
    assertThat(new Search(SAFE.toBuilder().setReads(1).build(), "new 1, read 3").violations)
        .contains("missing: new 1 in [old]");
  }

  @Test
  void theSearchFindsTheWriteThatLastWriteWinsLoses() {
    QuorumSettings lastWins = SAFE.toBuilder().setConflicts(QuorumSettings.Conflicts.LWW).build();
    assertThat(new Search(lastWins, "new 1, other 2").violations)
        .contains("missing: new 1 in [other 2]");
  }
}
