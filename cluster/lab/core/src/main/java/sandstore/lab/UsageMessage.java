package sandstore.lab;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.wire.error.ErrorText;

/** Rewrites picocli's errors in plain words. Pure. */
final class UsageMessage {
  private static final Pattern INVALID =
      Pattern.compile(
          "Invalid value for (?:option '([^']*)'|positional parameter at index \\S+)"
              + "(?: \\((?:<)?([^)>]*)>?\\))?: (?:cannot convert )?(.*)",
          Pattern.DOTALL);
  private static final Pattern NUMBER = Pattern.compile("('.*') is not an? (?:int|long)");

  private static final Pattern ONE_OF =
      Pattern.compile("expected one of \\[(.*)] \\(case-insensitive\\) but was ('.*')");

  private UsageMessage() {}

  static String didYouMean(List<String> names) {
    return "did you mean " + String.join(", ", names) + "?";
  }

  /** Corrections for an unmatched argument, best first. */
  static List<String> suggestions(ParameterException error) {
    if (!(error instanceof UnmatchedArgumentException e)) {
      return List.of();
    }
    if (!e.isUnknownOption()) {
      return e.getSuggestions();
    }
    Set<String> known = new TreeSet<>(e.getCommandLine().getCommandSpec().optionsMap().keySet());
    known.add("--json"); // every command's
    return SpellingSuggestion.to(e.getUnmatched().get(0), known);
  }

  static String of(ParameterException e) {
    String message = ErrorText.withoutClassNames(e.getMessage());
    if (e instanceof UnmatchedArgumentException u) {
      return u.isUnknownOption()
          ? "there is no option " + u.getUnmatched().get(0)
          : "'" + String.join(" ", u.getUnmatched()) + "' does not belong here";
    }
    if (e instanceof MissingParameterException missing && !missing.getMissing().isEmpty()) {
      String label = missing.getMissing().get(0).paramLabel();
      return label
          + " is missing"
          + (label.equals("HELD") ? ": name a message that held lists" : "");
    }
    Matcher invalid = INVALID.matcher(message);
    if (!invalid.matches()) {
      return message;
    }
    String name = invalid.group(1) != null ? invalid.group(1) : invalid.group(2);
    String what =
        NUMBER.matcher(invalid.group(3)).replaceFirst("$1 is not a whole number, or far too large");
    return (name == null ? "" : name + ": ")
        + ONE_OF.matcher(what).replaceFirst("$2 is not one of $1");
  }
}
