// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.search.RunStart;
import sandstore.rules.LogPosition;
import sandstore.rules.TermLog;

/** Says what a node got in a step, and what it did. Pure. */
public final class StepSentences {
  private StepSentences() {}

  /** Such as {@code node1 times out: it enters term 1, becomes a candidate, sends RequestVote}. */
  public static String of(Transition step) {
    return input(step) + (step.input().reachesProgram() ? ": " + effects(step) : "");
  }

  /** For a step in which the program broke the contract. */
  static String ofCrash(Transition step) {
    return input(step) + ": the program gives no valid answer";
  }

  private static String input(Transition step) {
    String node = step.node();
    return switch (step.input().kind()) {
      case RESTART ->
          node
              + " crashes and restarts with its saved state: term "
              + step.after().term()
              + ", "
              + vote(step.after())
              + ", "
              + logEnd(step.after().state().end());
      case KILL -> node + " is killed, and remains down";
      case TIMEOUT -> node + " times out";
      case HEARTBEAT -> node + "'s heartbeat timer fires";
      case PROPOSAL -> node + " gets write " + step.input().id() + " from a client";
      case MESSAGE -> node + " gets " + message(Objects.requireNonNull(step.input().message()));
    };
  }

  /** The type, the sender and the fields of a message. */
  public static String message(ProgramMessage message) {
    LogPosition position = message.position();
    String fields =
        switch (message.type()) {
          case VOTE -> logEnd(position);
          case VOTE_REPLY -> message.accepted() ? "yes" : "no";
          case APPEND_REPLY -> message.accepted() ? "success" : "refused";
          case APPEND ->
              (message.entries().isEmpty()
                      ? "no entries"
                      : TermLog.entries(position.index() + 1, message.lastIndex()))
                  + (position.index() == 0 ? "" : " after " + position)
                  + (message.leaderCommit() == 0 ? "" : ", commit " + message.leaderCommit());
        };
    return message.type()
        + " from "
        + message.from()
        + " (term "
        + message.term()
        + ", "
        + fields
        + ")";
  }

  /** The role, the saved state and the commit index of a node. */
  public static String state(HostedNode node) {
    return "%s: %s in term %s, %s, %s, commit index %s"
        .formatted(
            node.name(),
            role(node),
            node.term(),
            vote(node),
            logEnd(node.state().end()),
            node.committed());
  }

  /** The saved state of each node, and then the last commit; empty if all nodes are new. */
  public static List<String> ofStart(RunStart start) {
    Stream<String> committed =
        start.commit().stream()
            .map(last ->
                "%s committed %s when it led term %s"
                    .formatted(last.leader(), TermLog.entries(1, last.index()), last.term()));
    return start.isEmpty()
        ? List.of()
        : Stream.concat(start.nodes().stream().map(StepSentences::saved), committed).toList();
  }

  private static String saved(HostedNode node) {
    StringJoiner log = new StringJoiner(", ", "log: ", "").setEmptyValue("empty log");
    int first = 1;
    for (int index = 1; index <= node.log().size(); index++) {
      if (node.state().termAt(index) != node.state().termAt(index + 1L)) {
        log.add(TermLog.entries(first, index) + " of term " + node.state().termAt(index));
        first = index + 1;
      }
    }
    return node.name() + ": term " + node.term() + ", " + vote(node) + ", " + log;
  }

  private static String logEnd(LogPosition end) {
    return end.index() == 0 ? "empty log" : "log ends at " + end;
  }

  private static String vote(HostedNode node) {
    return node.state().votedFor().isEmpty() ? "no vote" : "voted for " + node.state().votedFor();
  }

  private static String role(HostedNode node) {
    return node.role().name().toLowerCase(Locale.ROOT);
  }

  private static String effects(Transition step) {
    HostedNode before = step.before();
    HostedNode after = step.after();
    List<String> effects = new ArrayList<>();
    if (after.term() != before.term()) {
      effects.add("enters term " + after.term());
    }
    if (after.role() != before.role()) {
      effects.add("becomes " + role(after));
    }
    int kept = step.keptEntries();
    if (kept < before.log().size()) {
      effects.add("removes " + TermLog.entries(kept + 1L, before.log().size()));
    }
    if (kept < after.log().size()) {
      effects.add(
          "appends "
              + TermLog.entries(kept + 1L, after.log().size())
              + (kept + 1 == after.log().size() ? " of term " + after.log().get(kept).term() : ""));
    }
    step.received(ProgramMessage.Type.APPEND_REPLY)
        .ifPresent(reply -> {
          indexChange(
                  "matchIndex",
                  reply.from(),
                  before.state().memory().matchIndex(),
                  after.state().memory().matchIndex())
              .or(() ->
                  indexChange(
                      "nextIndex",
                      reply.from(),
                      before.state().memory().nextIndex(),
                      after.state().memory().nextIndex()))
              .ifPresent(effects::add);
        });
    if (after.committed() > before.committed()) {
      effects.add("commits " + TermLog.entries(before.committed() + 1, after.committed()));
    }
    step.messages().stream().map(StepSentences::sending).distinct().forEach(effects::add);
    if (effects.isEmpty()) {
      return before.equals(after) ? "nothing changes" : "it remains " + role(after);
    }
    return "it " + String.join(", ", effects);
  }

  private static Optional<String> indexChange(
      String name, String peer, Map<String, Long> before, Map<String, Long> after) {
    return Optional.ofNullable(after.get(peer))
        .filter(index -> !index.equals(before.get(peer)))
        .map(index -> "sets " + name + " to " + index);
  }

  private static String sending(ProgramMessage message) {
    return switch (message.type()) {
      case VOTE, APPEND -> "sends " + message.type();
      case VOTE_REPLY -> message.accepted() ? "grants its vote" : "refuses its vote";
      case APPEND_REPLY -> message.accepted() ? "replies success" : "refuses";
    };
  }
}
