// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemText;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;

/** Lists the problems at the end of a story, and cites the events that caused them. */
final class CitedProblems {
  private static final int MAX_CITED_RULES = 4;

  private CitedProblems() {}

  /** The lines of {@link ProblemText#lines}, without styles. */
  static List<String> now(EventStory story) {
    return ProblemText.lines(cited(story)).stream().map(Style::strip).toList();
  }

  /** One line for each problem of a past moment, without remedies. */
  static List<String> earlier(EventStory story) {
    if (!story.hasView()) {
      return List.of("the lab has dropped the state of the cluster at that time");
    }
    return cited(story).stream().map(CitedProblems::inThePast).toList();
  }

  static String inThePast(Problem problem) {
    return "at that time: " + problem.sentence();
  }

  private static List<Problem> cited(EventStory story) {
    ClusterView view = story.view();
    for (NodeView node : view.nodes().values()) {
      var unused = story.whyUnreachable(node.id(), node.id());
      if (node.alive() && node.diskFull()) {
        story.citeNewest(EventStory.by(node.id(), Event::hasDiskSpaceChanged));
      }
      if (node.alive() && node.fsyncFailed()) {
        story.citeNewest(EventStory.by(node.id(), e -> e.getDiskFailed().getRefusesChunks()));
      }
    }
    Map<LinkRule, LabEvent> newest = new HashMap<>();
    if (!view.faults().isEmpty()) { // the search reads all events
      story
          .all(Event::hasFaultSet)
          .forEach(at -> newest.put(at.event().getFaultSet().getRule(), at));
    }
    story.citeSome(
        view.faults().stream().flatMap(rule -> Stream.ofNullable(newest.get(rule))),
        MAX_CITED_RULES);
    view.nodeFaults().stream()
        .filter(NodeFault::isFault)
        .forEach(rule ->
            story.citeNewest(e -> e.getFaultSet().getNodeRule().getNode().equals(rule.getNode())));
    return story.problems();
  }
}
