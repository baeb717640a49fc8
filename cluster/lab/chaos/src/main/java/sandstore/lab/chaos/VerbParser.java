package sandstore.lab.chaos;

import java.util.Locale;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Reads the verb of a command into an enum. Picocli's own converter would list the Java names of
 * the constants in its error.
 *
 * <p>Verbs are not subcommands: {@code help} shows the parameters of one command, and completion
 * must offer the verbs after an option, too.
 */
public final class VerbParser implements IParameterConsumer {
  /** The verb as the user types it: {@code give-up} for {@code GIVE_UP}. */
  public static String word(Enum<?> verb) {
    return verb.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public void consumeParameters(Stack<String> words, ArgSpec parameter, CommandSpec command) {
    String word = words.pop();
    for (Object verb : parameter.type().getEnumConstants()) {
      if (verb.toString().equals(word)) {
        parameter.setValue(verb);
        return;
      }
    }
    String verbs = String.join(", ", parameter.completionCandidates());
    throw new ParameterException(
        command.commandLine(), "VERB: '" + word + "' is not one of " + verbs);
  }
}
