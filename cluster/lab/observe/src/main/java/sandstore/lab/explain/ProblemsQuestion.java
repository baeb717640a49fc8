// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.lab.event.EventTimeline;

/** Says what is wrong now. A bare {@code why} asks this. */
@AutoService(Question.class)
public final class ProblemsQuestion implements Question {
  @Override
  public String name() {
    return "broken";
  }

  @Override
  public String example() {
    return "broken";
  }

  @Override
  public Explanation answer(List<String> words, EventTimeline timeline) {
    EventStory story = new EventStory(timeline);
    Questions.requireWords(this, words);
    List<String> problems = ClusterProblems.of(story);
    return problems.isEmpty()
        ? story.answer(
            "the lab sees nothing wrong now; why failed and why slow explain earlier operations")
        : story.answer(problems.get(0)).withDetails(problems.subList(1, problems.size()));
  }
}
