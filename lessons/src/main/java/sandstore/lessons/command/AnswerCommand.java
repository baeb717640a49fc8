package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.engine.input.CardSequence;

@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "answer",
    headerHeading = "Lessons",
    description =
        "Answers the question of a lesson or drill. The letter or the words alone also work.",
    footer = {
      "You cannot change an answer. When you present a lesson to a class (lesson start",
      "--present), type each letter with its number of votes. Without arguments, the command then",
      "counts the votes from the web page (serve web).",
      "A number alone also works. A sentence is the rest of the line; in a script, put it in quotes.",
      "",
      "  answer b",
      "  answer 33.5",
      "  b",
      "  a 12 b 7"
    })
public final class AnswerCommand implements ImmediateCommand {
  @Parameters(
      paramLabel = "ANSWER",
      arity = "0..*",
      description = "a, b, c .., the words of a choice, a number, or a sentence")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    CardSequence.inFront(context.lab()).answer(context, words);
  }
}
