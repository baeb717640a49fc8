// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.auto.service.AutoService;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.RetainedEvents;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.OperationOk;

/** Says where the last slow operation spent its time; if none was slow, the last operation. */
@AutoService(Question.class)
public final class SlowQuestion implements Question {
  private static final int MAX_CITED = 8;

  private record Timed(LabEvent start, LabEvent end) {
    long micros() {
      return (end.event().getNanos() - start.event().getNanos()) / 1000;
    }
  }

  @Override
  public String name() {
    return "slow";
  }

  @Override
  public String example() {
    return "slow";
  }

  @Override
  public Explanation answer(List<String> words, EventTimeline timeline) {
    EventStory story = new EventStory(timeline);
    Questions.requireWords(this, words);
    List<Timed> operations = operations(story);
    if (operations.isEmpty()) {
      return story.answer(
          "the lab has no event of a successful operation; why failed explains the others");
    }
    Timed last =
        Lists.reverse(operations).stream()
            .filter(o -> o.micros() >= UploadTimeText.SLOW_MICROS)
            .findFirst()
            .orElse(operations.get(operations.size() - 1));
    EventStory then = new EventStory(Questions.upTo(timeline, last.start().order()));
    List<String> problems = ClusterProblems.earlier(then);
    then.cite(last.start());
    then.cite(last.end());
    LongStream.range(last.start().order(), last.end().order())
        .mapToObj(timeline::event)
        .flatMap(Optional::stream)
        .filter(e -> RetainedEvents.isCause(e.event()))
        .limit(MAX_CITED)
        .forEach(then::cite);
    OperationOk ok = last.end().event().getOperationOk();
    String parts =
        ok.getChunkMicros() == 0
            ? ""
            : "; " + UploadTimeText.of(ok.getChunkMicros(), last.micros());
    return then.answer(
            Style.sanitize(EventSentence.command(ok.getKind()) + " " + ok.getPath())
                + " took "
                + UploadTimeText.time(last.micros())
                + parts)
        .withDetails(problems);
  }

  private static List<Timed> operations(EventStory story) {
    Map<String, LabEvent> open = new HashMap<>();
    List<Timed> ended = new ArrayList<>();
    for (LabEvent event : story.all(e -> e.hasOperationInvoked() || e.hasOperationOk())) {
      Event e = event.event();
      if (e.hasOperationInvoked()) {
        open.put(e.getNode() + " " + e.getOperationInvoked().getId(), event);
      } else {
        Optional.ofNullable(open.remove(e.getNode() + " " + e.getOperationOk().getId()))
            .ifPresent(start -> ended.add(new Timed(start, event)));
      }
    }
    return ended;
  }
}
