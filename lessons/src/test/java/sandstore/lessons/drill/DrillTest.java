// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.ClassPoll;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.Learner;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RequestKind;
import sandstore.rules.TermLog;
import sandstore.rules.VoteRules;
import sandstore.wire.NodeId;

/** The drill, and questions about the messages of a real cluster. */
final class DrillTest {
  @TempDir private Path home;

  @Test
  void eachRoundAsksAboutEachRuleAndHasTheRightChoice() {
    Situations situations = new Situations(1, Situations.RULES);
    Set<String> texts = new HashSet<>();
    for (int round = 0; round < 20; round++) {
      List<Situations.Situation> drawn =
          Stream.generate(situations::next).limit(Situations.RULES.size()).toList();
      assertThat(drawn)
          .map(one -> one.decision().rule())
          .containsExactlyInAnyOrderElementsOf(Situations.RULES);
      assertThat(drawn)
          .allMatch(one -> one.question().letterOf(one.decision().rule().id()).isPresent());
      drawn.forEach(one -> texts.add(one.question().text()));
    }
    assertThat(texts).hasSizeGreaterThan(350);
  }

  @Test
  void aSeedRepeatsItsQuestionsAndTheScoreOutlivesTheLab() {
    Situations.Situation first = new Situations(7, Situations.RULES).next();
    String rule = first.decision().rule().id();
    String right = first.question().letterOf(rule).orElseThrow();
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      assertThat(learner.types("drill --seed 7; z")).endsWith("there is no choice z");
      assertThat(learner.types("task")).contains("You are node");
      assertThat(learner.types(first.question().byLetter().get(right))).contains("That is right");
      assertThat(lab.position()).isEqualTo("drill 2 ?");
      assertThat(learner.types("drill --seed 7; " + (right.equals("a") ? "b" : "a")))
          .containsPattern("It[\\s┃]+was[\\s┃]+" + right);
    }
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      assertThat(new Learner(lab).types("drill score"))
          .containsPattern(rule + " +1 of 2")
          .endsWith("drill --rule " + rule);
    }
  }

  @Test
  void aClassVotesAndTheLessonBehindTheDrillWaits() {
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      learner.types("lesson start detective; drill --present");
      ClassPoll poll = Quiz.in(lab).orElseThrow().polls().get(0);
      poll.choices().keySet().forEach(letter -> poll.vote("phone " + letter, letter));
      assertThat(learner.types("answer").replace("\n┃", ""))
          .as("each choice has one vote, and a question can have two right ones")
          .containsPattern("[12] of " + poll.choices().size() + " said so");
      assertThat(learner.types("quit")).contains("no answer was counted");
      assertThat(lab.position()).matches("detective 2/\\d+ \\?");
    }
  }

  @Test
  @Tag("slow")
  void theRealNodeAnswersAfterTheLearner() {
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      learner.types(
          "up raft --pace manual; kill node1; hold reply RequestVote; elect node2; wait held.size() == 1 within 30s");
      assertThat(learner.types("step --ask")).contains("You are node3", "RequestVote of term 2");
      assertThat(learner.types("task")).contains("You are node3");
      assertThat(lab.view().hasNode(NodeId.of(3), node -> node.term() == 1)).isTrue();
      assertThat(learner.types("c"))
          .containsSubsequence("Not quite", "d)", "node3 votes for node2");
      lab.showCards(true);
      assertThat(learner.types("step --ask; Become the leader"))
          .containsSubsequence("You are node2, a candidate", "That is right", "node2 wins term 2");
      assertThat(lab.card().verdict().orElseThrow().evidence()).contains("node2 wins term 2");
      learner.types("next");
      assertThat(lab.position()).isEmpty();
    }
  }

  @Test
  void thePapersAnswerIsRightWhereJRaftIgnoresAHigherTerm() {
    PeerState leader =
        new PeerState(
            "a", PeerRole.LEADER, 2, "a", "a", TermLog.of(List.of()), 0, List.of("a", "b", "c"));
    RaftReply reply =
        new RaftReply(
            new RaftRequest(RequestKind.VOTE, "a", 2, LogPosition.START, List.of()), "c", 3, false);
    Set<String> votes = Set.of("a", "b");
    AnswerKey key =
        AnswerKey.of(
            NodeQuestion.aboutVote(leader, reply, votes),
            VoteRules.onReply(leader, reply, votes).rule().id());
    assertThat(Stream.of("a", "b", "c", "d").filter(key::accepts)).containsExactly("a", "b");
    assertThat(key.paper()).isEqualTo("b");
  }

  @Test
  void aPresenterRevealsTheAnswerWithoutVotes() {
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      lab.showCards(true);
      Learner learner = new Learner(lab);
      learner.types("drill --present; answer");
      assertThat(lab.card().verdict().orElseThrow().headline()).startsWith("It was");
      assertThat(learner.types("a")).contains("already answered");
      learner.types("next");
      assertThat(lab.position()).isEqualTo("drill 2 ?");
    }
  }
}
