// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.ownraft.contract.RaftProgram;

/** The moves of a run, which any program can play. As text, it names no program. */
public record RunScript(RaftStage stage, RunStart start, List<RaftMove> moves) {
  private static final Pattern HEADER =
      Pattern.compile("(?iU)stage\\s+(\\w+)\\s+on\\s+([345])\\s+nodes");
  private static final int MAX_MOVES = 5_000;

  /**
   * Plays the moves that are possible with this program, and then checks progress. Returns empty if
   * all properties hold.
   */
  public Optional<FailedRun> play(RaftProgram program) throws InterruptedException {
    Simulation run = new Simulation(program, start, RaftProperty.of(stage));
    for (RaftMove move : moves) {
      run.play(move);
    }
    return FailedRun.of(stage, run);
  }

  /**
   * The first lines of the text, with the start. Each further line is a move, and {@code #} begins
   * a comment.
   */
  public List<String> header() {
    return Stream.concat(
            Stream.of("stage " + stage + " on " + start.size() + " nodes"), start.lines().stream())
        .toList();
  }

  /**
   * Reads the text.
   *
   * @throws IllegalArgumentException with the number of the first wrong line
   */
  public static RunScript parse(List<String> lines) {
    RunScript script = null;
    for (int i = 0; i < lines.size(); i++) {
      String line = CharMatcher.whitespace().trimFrom(lines.get(i).split("#", 2)[0]);
      String place = "line " + (i + 1);
      if (line.isEmpty()) {
        continue;
      }
      if (script == null) {
        Matcher header = HEADER.matcher(line);
        RaftStage stage =
            RaftStage.named(header.matches() ? header.group(1) : "")
                .orElseThrow(() ->
                    new IllegalArgumentException(place + " must be like: stage commit on 3 nodes"));
        script =
            new RunScript(
                stage, RunStart.empty(Integer.parseInt(header.group(2))), new ArrayList<>());
      } else if (script.moves.isEmpty() && line.toLowerCase(Locale.ROOT).startsWith("start")) {
        RunStart start =
            script
                .start
                .with(line)
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        place
                            + " must be a state that a correct Raft can save, like: start node1 term 3 vote none log 1:1-5 3:6"));
        script = new RunScript(script.stage, start, script.moves);
      } else if (script.moves.size() == MAX_MOVES) {
        throw new IllegalArgumentException("it has more than " + MAX_MOVES + " moves");
      } else {
        script.moves.add(
            RaftMove.parse(line)
                .orElseThrow(() -> new IllegalArgumentException(place + " is not a move")));
      }
    }
    if (script == null) {
      throw new IllegalArgumentException("it is empty");
    }
    return script;
  }
}
