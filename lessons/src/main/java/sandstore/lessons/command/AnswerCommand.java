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
      "",
      "  answer b",
      "  b",
      "  a 12 b 7"
    })
public final class AnswerCommand implements ImmediateCommand {
  @Parameters(
      paramLabel = "LETTER",
      arity = "0..*",
      description = "a, b, c .., or the words of a choice")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    CardSequence.inFront(context.lab()).answer(context, words);
  }
}
