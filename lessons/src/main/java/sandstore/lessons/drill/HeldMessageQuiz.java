// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.Rights;
import sandstore.lab.card.CardPosition;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.Event;

/**
 * Asks about the oldest held message. After the answer, it delivers the message, and the real node
 * decides.
 */
final class HeldMessageQuiz extends Quiz {
  private final Held held;
  private final NodeQuestion question;

  private HeldMessageQuiz(Lab lab, boolean presented, Held held, NodeQuestion question) {
    super(lab, presented, question);
    this.held = held;
    this.question = question;
  }

  /** Asks the question, or throws a usage error if the oldest held message allows none. */
  static void begin(CommandContext context, boolean presented) {
    Held oldest =
        context.cluster().view().heldMessages().held().stream()
            .findFirst()
            .orElseThrow(() ->
                new UsageException(
                    "no message is held",
                    context.view().heldMessages().rules().isEmpty()
                        ? "hold raft holds the messages of Raft; drill asks without a cluster"
                        : "elect follower, or a write that ends with &, makes the nodes send some"));
    new HeldMessageQuiz(
            context.lab(),
            presented,
            oldest,
            new ObservedQuestion(context.events().snapshot(), oldest).build())
        .ask(context);
  }

  @Override
  void onAnswer(CommandContext context, String letter) throws IOException {
    close();
    EventTimeline events = context.events();
    boolean unchanged =
        new ObservedQuestion(context.events().snapshot(), held).build().equals(question);
    long before = events.last();
    context.propagateFailure(context.run("deliver " + held.id(), reply -> {}));
    Optional<Event> decision =
        Decisions.after(events, before).stream()
            .map(LabEvent::event)
            .filter(event -> Decisions.isAbout(event, held))
            .findFirst();
    String sentence =
        decision
            .map(EventSentence::of)
            .orElse("The message was delivered, and " + held.to() + " has reported no decision");
    if (unchanged) {
      grade(
          context,
          letter,
          decision.map(event -> event.getRuleApplied().getRule()).orElse(""),
          sentence,
          true);
    } else {
      context.note(
          sentence
              + ". Its state changed while the question was open, so your answer is not counted");
    }
    if (!context.view().heldMessages().held().isEmpty()) {
      context.note("step --ask asks about the next message");
    }
  }

  @Override
  void proceed(CommandContext context) {
    close();
  }

  @Override
  String wayOut() {
    return "`step` delivers without an answer";
  }

  @Override
  CardPosition position() {
    return new CardPosition("as " + held.to(), "");
  }

  /** A command that can change the situation dismisses the question. */
  @Override
  public Optional<UsageException> veto(CommandSpec command) {
    if (CommandCatalog.rights(command).effect() != Rights.Effect.OBSERVES
        && !command.name().matches("answer|drill|serve|task|wait")
        && !(showsVerdict() && command.name().equals("next"))) {
      close();
    }
    return Optional.empty();
  }
}
