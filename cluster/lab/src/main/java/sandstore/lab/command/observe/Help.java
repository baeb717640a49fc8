package sandstore.lab.command.observe;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.Style;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "help",
    aliases = "?",
    headerHeading = "Looking",
    description = "Lists the commands, or explains a command with examples.",
    footer = {"  help", "  help kill", "  help network"})
public final class Help implements LabCommand {
  /**
   * In a command's footer, this line begins a list of entries of the form {@code word: meaning}.
   */
  public static final String WORDS = "Words:";

  private static final List<String> ORDER =
      List.of("Cluster", "Processes", "Network", "Files", "Looking", "Scripts", "Lessons");

  /** Width of the columns with names of commands, in characters. */
  private static final int WIDTH = 47;

  @Parameters(
      paramLabel = "COMMAND",
      arity = "0..1",
      description = "explain this command or word, or list the commands of this group")
  private @Nullable String command;

  @Override
  public void run(CommandContext context) {
    if (command == null) {
      listAll(context);
      return;
    }
    Optional<CommandSpec> spec = context.lab().spec(command);
    if (spec.isPresent()) {
      List<String> text = explain(spec.get());
      List<String> plain = text.stream().map(Style::strip).toList();
      context.result("help", Map.of("command", command, "text", plain), text);
    } else if (!define(context, command)) {
      listGroup(context, command);
    }
  }

  private static void listAll(CommandContext context) {
    List<String> text = new ArrayList<>();
    groups(context).forEach((group, specs) -> text.addAll(names(group, specs)));
    text.add("");
    text.add("help NAME explains a command with examples, or lists the commands of a group.");
    text.add("Nodes: node2, leader, follower, followers, any, all, zone1; lists take commas.");
    text.add("a; b runs one after the other, a & in the background. Tab completes.");
    context.result("help", Map.of("commands", context.lab().commands()), text);
  }

  /** {@code Files append cat get ..}, on as many lines as it needs. */
  private static List<String> names(String group, List<CommandSpec> specs) {
    List<String> lines = new ArrayList<>(List.of(""));
    for (CommandSpec spec : specs) {
      int last = lines.size() - 1;
      if (lines.get(last).length() + spec.name().length() > WIDTH) {
        lines.add(spec.name() + "  ");
      } else {
        lines.set(last, lines.get(last) + spec.name() + "  ");
      }
    }
    List<String> text = new ArrayList<>();
    for (String names : lines) {
      String head = "%-11s".formatted(text.isEmpty() ? group : "");
      text.add(Style.STRONG.of(head) + Style.NODE.of(names.stripTrailing()));
    }
    return text;
  }

  private static void listGroup(CommandContext context, String typed) {
    Map<String, List<CommandSpec>> groups = groups(context);
    String group =
        groups.keySet().stream()
            .filter(g -> g.equalsIgnoreCase(typed))
            .findFirst()
            .orElseThrow(() -> CommandCatalog.noSuchCommand(typed, context.lab().commands()));
    List<CommandSpec> specs = groups.getOrDefault(group, List.of());
    List<String> text = new ArrayList<>(List.of(Style.STRONG.of(group)));
    for (CommandSpec spec : specs) {
      String description = String.join(" ", spec.usageMessage().description());
      text.add("  " + Style.NODE.of("%-10s".formatted(spec.name())) + " " + description);
    }
    List<String> names = specs.stream().map(CommandSpec::name).toList();
    context.result("help", Map.of("group", group, "commands", names), text);
  }

  /** Prints the meaning of a word. Returns false if no command explains it. */
  private static boolean define(CommandContext context, String word) {
    Pattern entry = Pattern.compile("(?i) +" + Pattern.quote(word) + "s?: .*");
    for (String name : context.lab().commands()) {
      Optional<String> meaning =
          Stream.of(context.lab().spec(name).orElseThrow().usageMessage().footer())
              .dropWhile(line -> !line.equals(WORDS))
              .takeWhile(line -> !line.isEmpty())
              .filter(entry.asMatchPredicate())
              .findFirst();
      if (meaning.isPresent()) {
        String text = meaning.get().strip() + " (from help " + name + ")";
        context.result("help", Map.of("word", word, "text", List.of(text)), text);
        return true;
      }
    }
    return false;
  }

  /** The commands by group, in the order of the list. */
  private static Map<String, List<CommandSpec>> groups(CommandContext context) {
    Map<String, List<CommandSpec>> groups = new LinkedHashMap<>();
    ORDER.forEach(g -> groups.put(g, new ArrayList<>()));
    for (String name : context.lab().commands()) {
      CommandSpec spec = context.lab().spec(name).orElseThrow();
      String heading = spec.usageMessage().headerHeading();
      String group = heading == null || heading.isBlank() ? "More" : heading.strip();
      groups.computeIfAbsent(group, g -> new ArrayList<>()).add(spec);
    }
    groups.values().removeIf(List::isEmpty);
    return groups;
  }

  private static List<String> explain(CommandSpec spec) {
    List<String> text = new ArrayList<>();
    text.add(Style.STRONG.of(synopsis(spec)));
    text.addAll(List.of(spec.usageMessage().description()));
    text.add("");
    for (PositionalParamSpec p : spec.positionalParameters()) {
      text.add(detail(p.paramLabel(), p));
    }
    for (OptionSpec o : spec.options()) {
      text.add(detail(label(o), o));
    }
    text.add("  %-22s %s".formatted("--json", "the result as JSON, for programs"));
    if (spec.usageMessage().footer().length > 0) {
      text.add("");
      text.addAll(List.of(spec.usageMessage().footer()));
    }
    return text;
  }

  private static String synopsis(CommandSpec spec) {
    StringBuilder line = new StringBuilder(spec.name());
    for (PositionalParamSpec p : spec.positionalParameters()) {
      String label = p.paramLabel() + (p.arity().max() > 1 ? " .." : "");
      line.append(' ').append(p.arity().min() == 0 ? "[" + label + "]" : label);
    }
    spec.options().forEach(o -> line.append(" [").append(label(o)).append(']'));
    return line.toString();
  }

  private static String label(OptionSpec option) {
    return option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
  }

  private static String detail(String label, ArgSpec argument) {
    String description = String.join(" ", argument.description());
    return "  %-22s %s"
        .formatted(label, description.replace("${DEFAULT-VALUE}", argument.defaultValueString()));
  }
}
