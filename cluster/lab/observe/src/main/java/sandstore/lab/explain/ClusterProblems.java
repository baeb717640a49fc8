// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;

/**
 * Lists what is wrong at the end of a story, and cites the causes. It knows only what events have
 * reported.
 */
final class ClusterProblems {
  private static final int MAX_CITED_RULES = 4;
  private final EventStory story;
  private final ClusterView view;

  /** The remedy is a line to type; it may be empty. */
  private record Problem(String text, String remedy) {}

  private final List<Problem> found = new ArrayList<>();

  private ClusterProblems(EventStory story) {
    this.story = story;
    this.view = story.view();
  }

  /** One line for each problem; that of the leader comes first. */
  static List<String> of(EventStory story) {
    return find(story).stream()
        .map(p -> p.text() + (p.remedy().isEmpty() ? "" : " (" + p.remedy() + ")"))
        .toList();
  }

  /** The same for a moment of the past, without remedies. */
  static List<String> earlier(EventStory story) {
    if (!story.hasView()) {
      return List.of("the lab has dropped the state of the cluster at that time");
    }
    return find(story).stream().map(p -> "at that time, " + p.text()).toList();
  }

  private static List<Problem> find(EventStory story) {
    ClusterProblems problems = new ClusterProblems(story);
    problems.leadership();
    problems.processes();
    problems.faults();
    problems.symptoms();
    return List.copyOf(problems.found);
  }

  private void leadership() {
    Optional<MissingQuorum> quorum = MissingQuorum.of(view);
    if (quorum.isPresent()) {
      add(quorum.get().problem(), quorum.get().remedy());
    } else if (view.leader().isEmpty()) {
      add("no node leads", "why no leader");
    } else if (view.leaders().size() > 1) {
      nodes(n -> n.alive() && n.leads(), "nodes that believe that they lead", "");
    }
  }

  private void processes() {
    nodes(n -> n.process() == NodeView.Process.EXITED && !n.wiped(), "dead", "start");
    Predicate<NodeView> waits =
        n ->
            MissingQuorum.needsAdmission(n, view)
                && (view.leader().isEmpty() || MissingQuorum.of(view).isPresent());
    nodes(waits, "wiped, and only a working majority can admit them again", "");
    nodes(waits.negate().and(NodeView::wiped), "wiped", "start");
    nodes(n -> n.process() == NodeView.Process.PAUSED, "paused", "resume");
    nodes(n -> n.process() == NodeView.Process.QUARANTINED, "in quarantine", "logs");
    nodes(n -> n.process() == NodeView.Process.UNREACHABLE, "unreachable for the lab", "logs");
    view.nodeIds(n -> !n.alive())
        .forEach(
            node -> {
              var unused = story.whyUnreachable(node, node);
            });
  }

  private void faults() {
    links(LinkRule::getCut, "cut link");
    links(rule -> rule.getDelayMillis() > 0, "slow link");
    links(rule -> rule.getLoss() > 0 || rule.getDuplicate() > 0, "unreliable link");
    view.faults().stream()
        .limit(MAX_CITED_RULES)
        .forEach(rule -> story.citeNewest(e -> e.getFaultSet().getRule().equals(rule)));
    if (view.leader().isPresent()) {
      view.running().stream()
          .filter(n -> !n.leads() && TermQuestion.isInMinority(n, view))
          .forEach(
              n ->
                  add(
                      n.id()
                          + " reaches no majority"
                          + (TermQuestion.usesPreVote(n, view)
                              ? "; pre-vote keeps it in term " + n.term()
                              : ""),
                      "why term " + n.id()));
    }
    for (NodeRule rule : view.nodeFaults()) {
      if (NodeFault.isFault(rule)) {
        add(NodeFault.describe(rule), "heal");
        story.citeNewest(e -> e.getFaultSet().getNodeRule().equals(rule));
      }
    }
    SafetySetting.off(view)
        .forEach(
            setting ->
                add(setting.word() + " is switched off", "unsafe " + setting.word() + " on"));
    count(view.heldMessages().held().size(), "held message", "held");
  }

  private void symptoms() {
    for (NodeId node : view.nodeIds(n -> n.alive() && n.diskFull())) {
      add("the disk of " + node + " is too full for new chunks", "df");
      story.citeNewest(EventStory.by(node, Event::hasDiskSpaceChanged));
    }
    nodes(n -> view.slow(n.id()), "judged slow", "metrics");
    view.leader()
        .ifPresent(
            leader ->
                nodes(
                    n -> view.unheard().contains(n.id()) && view.connected(leader.id(), n.id()),
                    "not heard by " + leader.id(),
                    "logs"));
    count(view.siteState().lag().getChunks(), "lagging chunk", "sites");
    count(view.underReplicated().orElse(0), "under-replicated chunk", "repair");
    count(
        view.nodes().values().stream().mapToLong(NodeView::corruptChunks).sum(),
        "damaged replica",
        "chunks");
    count(
        view.invariants().values().stream().filter(ClusterView.InvariantState::broken).count(),
        "broken invariant",
        "invariants");
  }

  private void nodes(Predicate<NodeView> which, String state, String command) {
    List<NodeId> nodes = view.nodeIds(which);
    if (!nodes.isEmpty()) {
      add(
          state + ": " + Joiner.on(", ").join(nodes),
          command.isEmpty() ? "" : command + " " + Joiner.on(',').join(nodes));
    }
  }

  private void links(Predicate<LinkRule> which, String noun) {
    count(view.badLinks(which), noun, "heal");
  }

  private void count(long count, String noun, String command) {
    if (count > 0) {
      add(EventSentence.count(count, noun), command);
    }
  }

  private void add(String text, String remedy) {
    found.add(new Problem(text, remedy));
  }
}
