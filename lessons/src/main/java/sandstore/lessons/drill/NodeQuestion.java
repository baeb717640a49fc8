// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import static sandstore.rules.RaftRule.ABANDONED_REQUEST;
import static sandstore.rules.RaftRule.ALL_COMMITTED;
import static sandstore.rules.RaftRule.COMPACTED_ENTRY;
import static sandstore.rules.RaftRule.CONFLICTING_ENTRIES;
import static sandstore.rules.RaftRule.DIFFERENT_ENTRY;
import static sandstore.rules.RaftRule.ENTRY_OF_EARLIER_TERM;
import static sandstore.rules.RaftRule.HIGHER_TERM;
import static sandstore.rules.RaftRule.IGNORED_TERM;
import static sandstore.rules.RaftRule.KNOWN_ENTRIES;
import static sandstore.rules.RaftRule.KNOWN_SNAPSHOT;
import static sandstore.rules.RaftRule.LATE_REPLY;
import static sandstore.rules.RaftRule.LEADERSHIP_TRANSFER;
import static sandstore.rules.RaftRule.LEADER_LEASE;
import static sandstore.rules.RaftRule.MAJORITY_OF_COPIES;
import static sandstore.rules.RaftRule.MAJORITY_OF_VOTES;
import static sandstore.rules.RaftRule.MATCHING_LOG;
import static sandstore.rules.RaftRule.MISSING_ENTRY;
import static sandstore.rules.RaftRule.NEWER_SNAPSHOT;
import static sandstore.rules.RaftRule.OLDER_LOG;
import static sandstore.rules.RaftRule.ONE_VOTE_PER_TERM;
import static sandstore.rules.RaftRule.PRE_VOTE;
import static sandstore.rules.RaftRule.PRE_VOTE_MAJORITY;
import static sandstore.rules.RaftRule.PRE_VOTE_TIE;
import static sandstore.rules.RaftRule.PROBE;
import static sandstore.rules.RaftRule.QUEUED_REPLY;
import static sandstore.rules.RaftRule.REPEATED_VOTE;
import static sandstore.rules.RaftRule.RETRY_EARLIER;
import static sandstore.rules.RaftRule.STALE_TERM;
import static sandstore.rules.RaftRule.TOO_FEW_COPIES;
import static sandstore.rules.RaftRule.TOO_FEW_PRE_VOTES;
import static sandstore.rules.RaftRule.TOO_FEW_VOTES;
import static sandstore.rules.RaftRule.UP_TO_DATE_LOG;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sandstore.lab.card.CardSketch;
import sandstore.rules.PaperRules;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.RequestKind;
import sandstore.rules.TermLog;

/**
 * A question about one message, with its choices. Pure.
 *
 * @param event what happens, in a few words
 * @param choices in the order in which a node makes its checks
 * @param paperRule the rule that decides in Raft as it was published
 */
record NodeQuestion(CardSketch sketch, String event, List<Choice> choices, RaftRule paperRule) {
  private static final int SHOWN_ENTRIES = 8;
  private static final Choice OLD_TERM =
      Choice.of("Refuse: the request's term is too old.", STALE_TERM);
  private static final Choice OLD_LOG =
      Choice.of("Refuse: the candidate's log is older than mine.", OLDER_LOG);
  private static final Choice IGNORE =
      Choice.of(
          "Ignore the reply: it comes too late.", LATE_REPLY, IGNORED_TERM, ABANDONED_REQUEST);
  private static final Choice FOLLOW =
      Choice.of("Move to a higher term, as a follower.", HIGHER_TERM);

  /** An answer, and the rules that lead to it. */
  record Choice(String text, List<RaftRule> rules) {
    static Choice of(String text, RaftRule... rules) {
      return new Choice(text, List.of(rules));
    }
  }

  static NodeQuestion about(PeerState node, RaftRequest request) {
    String hears =
        node.heardLeader().isEmpty()
            ? " You hear no leader."
            : " You have just heard the leader " + node.heardLeader() + ".";
    String vote =
        node.votedFor().isEmpty()
            ? " You have not voted in this term."
            : " You voted for "
                + (node.votedFor().equals(node.name()) ? "yourself" : node.votedFor())
                + " in this term.";
    String detail =
        switch (request.kind()) {
          case PRE_VOTE -> hears;
          case VOTE -> vote;
          default -> "";
        };
    List<Choice> choices =
        switch (request.kind()) {
          case VOTE ->
              List.of(
                  OLD_TERM,
                  Choice.of("Refuse: another node has my vote in that term.", ONE_VOTE_PER_TERM),
                  OLD_LOG,
                  Choice.of("Grant the vote.", UP_TO_DATE_LOG, REPEATED_VOTE));
          case PRE_VOTE ->
              List.of(
                  Choice.of("Refuse: I still have a leader.", LEADER_LEASE),
                  OLD_TERM,
                  OLD_LOG,
                  Choice.of("Agree: I would vote for it.", PRE_VOTE));
          case APPEND, HEARTBEAT ->
              List.of(
                  OLD_TERM,
                  Choice.of(
                      "Refuse: I do not have the previous entry.",
                      MISSING_ENTRY,
                      DIFFERENT_ENTRY,
                      COMPACTED_ENTRY),
                  Choice.of("Accept, and remove entries from my log.", CONFLICTING_ENTRIES),
                  Choice.of("Accept, and remove nothing.", MATCHING_LOG, KNOWN_ENTRIES, PROBE));
          case SNAPSHOT ->
              List.of(
                  OLD_TERM,
                  Choice.of(
                      "Keep my state: I already have what the snapshot covers.", KNOWN_SNAPSHOT),
                  Choice.of("Install the snapshot.", NEWER_SNAPSHOT));
          case TIMEOUT_NOW ->
              List.of(
                  OLD_TERM,
                  Choice.of(
                      "Start an election, if I am a follower in that term.", LEADERSHIP_TRANSFER));
        };
    return new NodeQuestion(
        new QuestionSketch(
                node,
                state(node, detail) + request.sender() + " sends you " + describe(request) + ".")
            .of(request),
        request.sender() + " sends you " + request.kind().rpc(),
        choices,
        PaperRules.onRequest(node, request));
  }

  /**
   * A question about the reply to a vote request or a pre-vote. The set has the voters that said
   * yes before.
   */
  static NodeQuestion aboutVote(PeerState node, RaftReply reply, Set<String> counted) {
    boolean preVote = reply.request().kind() == RequestKind.PRE_VOTE;
    String detail =
        " There are %s voters. So far, these have said yes, including you: %s."
            .formatted(node.voters().size(), String.join(", ", new TreeSet<>(counted)));
    return new NodeQuestion(
        new QuestionSketch(
                node,
                state(node, detail)
                    + "You asked for a %s in term %s. "
                        .formatted(preVote ? "pre-vote" : "vote", reply.request().term())
                    + describe(reply))
            .ofVote(reply, counted),
        event(reply),
        List.of(
            IGNORE,
            FOLLOW,
            Choice.of(
                preVote ? "Start an election." : "Become the leader.",
                MAJORITY_OF_VOTES,
                PRE_VOTE_MAJORITY),
            Choice.of("Wait for more replies.", TOO_FEW_VOTES, TOO_FEW_PRE_VOTES, PRE_VOTE_TIE)),
        PaperRules.onVoteReply(node, reply, counted));
  }

  /**
   * A question about the reply to a leader. The map has the last entry that each other voter has
   * confirmed before.
   */
  static NodeQuestion aboutEntries(PeerState node, RaftReply reply, Map<String, Long> matches) {
    String confirmed =
        new TreeMap<>(matches)
            .entrySet().stream()
                .filter(match -> match.getValue() > 0)
                .map(match -> match.getKey() + " up to " + match.getValue())
                .collect(Collectors.joining(", "));
    String detail =
        " There are %s voters. Your commit index is %s. Entries that others have confirmed: %s."
            .formatted(
                node.voters().size(), node.commitIndex(), confirmed.isEmpty() ? "none" : confirmed);
    return new NodeQuestion(
        new QuestionSketch(
                node,
                state(node, detail)
                    + "You sent "
                    + describe(reply.request())
                    + ". "
                    + describe(reply))
            .ofEntries(reply, matches),
        event(reply),
        List.of(
            IGNORE,
            FOLLOW,
            Choice.of("Try again from an earlier entry.", RETRY_EARLIER),
            Choice.of("Raise my commit index.", MAJORITY_OF_COPIES),
            Choice.of(
                "Note the progress, and commit nothing new.",
                TOO_FEW_COPIES,
                ENTRY_OF_EARLIER_TERM,
                ALL_COMMITTED,
                PROBE,
                QUEUED_REPLY,
                NEWER_SNAPSHOT)),
        PaperRules.onAppendReply(node, reply, matches));
  }

  private static String state(PeerState node, String detail) {
    TermLog log = node.log();
    StringBuilder indexes = new StringBuilder("entry");
    StringBuilder terms = new StringBuilder("term ");
    String cell = "%" + (Long.toString(Math.max(log.lastIndex(), node.term())).length() + 2) + "s";
    for (long index = Math.max(1, log.lastIndex() - SHOWN_ENTRIES + 1);
        index <= log.lastIndex();
        index++) {
      indexes.append(cell.formatted(index));
      terms.append(cell.formatted(log.termAt(index) == 0 ? "-" : log.termAt(index)));
    }
    String snapshot =
        log.snapshot().index() == 0
            ? ""
            : " Your snapshot ends at entry " + log.snapshot().index() + ".";
    return "You are %s, %s %s in term %s.%s%s %s\n\n"
        .formatted(
            node.name(),
            node.role() == PeerRole.LEADER ? "the" : "a",
            node.role().name().toLowerCase(Locale.ROOT),
            node.term(),
            detail,
            snapshot,
            log.lastIndex() == 0
                ? "Your log is empty."
                : "Your log:\n\n```\n" + indexes + "\n" + terms + "\n```");
  }

  private static String describe(RaftRequest request) {
    String head = request.kind().rpc() + " of term " + request.term();
    String terms =
        request.entryTerms().stream()
            .distinct()
            .map(String::valueOf)
            .collect(Collectors.joining(" and "));
    return head
        + switch (request.kind()) {
          case VOTE, PRE_VOTE -> ". Its log ends at " + request.position();
          case SNAPSHOT -> ", up to " + request.position();
          case TIMEOUT_NOW -> "";
          case APPEND, HEARTBEAT ->
              (terms.isEmpty()
                      ? " without entries"
                      : " with "
                          + TermLog.entries(request.position().index() + 1, request.lastIndex())
                          + " of term "
                          + terms)
                  + ". The previous entry is "
                  + request.position();
        };
  }

  private static String describe(RaftReply reply) {
    if (reply.isError()) {
      return reply.sender() + " replies with an error.";
    }
    return "%s replies %s, and its term is %s."
        .formatted(reply.sender(), reply.accepted() ? "yes" : "no", reply.term());
  }

  private static String event(RaftReply reply) {
    return reply.sender() + " replies to your " + reply.request().kind().rpc();
  }

  /** The whole question in words, as Markdown. */
  String text() {
    return sketch.description() + " What do you do?";
  }

  /** The question beside its picture. */
  String brief() {
    return "You are "
        + sketch.you().name()
        + ", and "
        + event
        + ". What do you do? If several choices are true, take the first.";
  }

  /** The texts of the choices, by letter. */
  SortedMap<String, String> byLetter() {
    SortedMap<String, String> texts = new TreeMap<>();
    choices.forEach(choice -> texts.put(letter(choice), choice.text()));
    return texts;
  }

  /** The letter of the choice that this rule leads to; empty if the question has none for it. */
  Optional<String> letterOf(String ruleId) {
    return choices.stream()
        .filter(choice -> choice.rules().stream().anyMatch(rule -> rule.id().equals(ruleId)))
        .findFirst()
        .map(this::letter);
  }

  private String letter(Choice choice) {
    return Character.toString('a' + choices.indexOf(choice));
  }
}
