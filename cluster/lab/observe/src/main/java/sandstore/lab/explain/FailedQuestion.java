// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.Failure;
import sandstore.proto.OperationFailed;
import sandstore.proto.OperationUnknown;

/** Explains the last operation without an OK, by the state of the cluster at that time. */
@AutoService(Question.class)
public final class FailedQuestion extends Question {
  public FailedQuestion() {
    super("failed", "failed");
  }

  @Override
  public Explanation answer(List<String> words, EventTimeline timeline) {
    EventStory story = new EventStory(timeline);
    Questions.requireWords(this, words);
    Optional<LabEvent> last = story.newest(e -> e.hasOperationFailed() || e.hasOperationUnknown());
    if (last.isEmpty() && story.hasDropped(KindCase.OPERATION_FAILED, KindCase.OPERATION_UNKNOWN)) {
      return story.answer(
          "the lab has dropped its older events, and no operation has failed since");
    }
    if (last.isEmpty()) {
      return story.answer(
          "the lab has no event of a failed operation; why request explains those of S3");
    }
    Event event = last.get().event();
    OperationFailed failed = event.getOperationFailed();
    OperationUnknown unknown = event.getOperationUnknown();
    Failure failure = event.hasOperationFailed() ? failed.getFailure() : unknown.getFailure();
    String outcome =
        event.hasOperationFailed()
            ? EventSentence.command(failed.getKind()) + " " + failed.getPath() + " did not happen"
            : EventSentence.command(unknown.getKind())
                + " "
                + unknown.getPath()
                + " may have happened";
    EventStory then = new EventStory(Questions.upTo(timeline, last.get().order()));
    then.cite(last.get());
    Optional<String> majority =
        Problems.explaining(failure.getCode(), then.view()).map(CitedProblems::inThePast);
    String cause = majority.orElse(failure.getMessage());
    List<String> details =
        new ArrayList<>(
            isAboutTheRequest(failure.getCode()) ? List.of() : CitedProblems.earlier(then));
    majority.ifPresent(details::remove);
    Problems.blocking(failure, story.view())
        .or(() -> Problems.stoppingWrites(story.view()))
        .map(Problem::recommendation)
        .filter(advice -> !advice.isEmpty())
        .ifPresent(details::add);
    return then.answer(Style.sanitize(outcome + ": " + cause)).withDetails(details);
  }

  static boolean isAboutTheRequest(Failure.Code code) {
    return switch (code) {
      case NOT_FOUND,
          ALREADY_EXISTS,
          NOT_EMPTY,
          NOT_A_FOLDER,
          IS_A_FOLDER,
          BAD_PATH,
          ETAG_MISMATCH,
          STALE_FENCE,
          QUOTA_EXCEEDED ->
          true;
      default -> false;
    };
  }
}
